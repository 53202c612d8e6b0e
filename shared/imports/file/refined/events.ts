import { flagIn } from '../cells'
import {
  beginsWithTime,
  type ColumnMapping,
  type ColumnSamples,
  mostAre,
  plain,
  replacedBy,
  samplesOf,
} from '../column-looks'
import { type ImportField, showings } from '../fields'

import { headCountIn } from './head-count'

/** If several columns match one of these fields, only the one with the best heading is read. All show-time columns are read. */
const bestHeadings: [ImportField<'events'>, RegExp[]][] = [
  ['name', [/title|titel/, /^(?!name$)/]],
  ['time', [showings, /perf|show|curtain/]],
  ['price', [/ticket|adult|full|standard/, /pri[cs]e|preis/, /^(?!cost$)/]],
]

export function refineEvents(table: ColumnSamples, match: ColumnMapping): void {
  const headings = table.headings.map(plain)
  for (const [n, heading] of headings.entries()) {
    const samples = samplesOf(table, n)
    const isShowing =
      showings.test(heading) || (/^schools?$/.test(heading) && showings.test(headings[n + 1] ?? ''))
    if (isShowing && mostAre(samples, beginsWithTime)) match[n] = 'time'
    // `Time 2` may belong to `Date 2`, which is not read.
    if (/^time[2-9]$/.test(heading) && headings.includes(heading.replace('time', 'date'))) match[n] = ''
    // `Matinee` may hold a time or a tick, and `Tickets` a price or a count.
    if (match[n] === 'time' && samples.length > 0 && samples.every(cell => /\D/.test(cell) && flagIn(cell)))
      match[n] = ''
    if (
      heading === 'tickets' &&
      !headings.some(heading => /pri[cs]e|preis/.test(heading)) &&
      samples.some(cell => /[€£$]/.test(cell))
    )
      match[n] = 'price'
  }
  // A programme may include attendance figures.
  for (const n of headCountIn(table).people) match[n] = ''
  for (const [field, ranks] of bestHeadings) {
    const rivals = match.flatMap((candidate, n) =>
      candidate === field && !replacedBy(table.headings[n] ?? '') && samplesOf(table, n).length > 0 ? n : [],
    )
    const best = ranks.find(rank => rivals.some(n => rank.test(headings[n] ?? '')))
    if (best === showings) continue
    const winner = rivals.find(n => best?.test(headings[n] ?? '')) ?? rivals[0]
    // Keep a competing column if it fills gaps in the best column. The first non-empty cell is used.
    const fillsGaps = (n: number) => table.rows.some(({ cells }) => cells[n] && !cells[winner ?? -1])
    for (const n of rivals) if (n !== winner && !fillsGaps(n)) match[n] = ''
  }
}
