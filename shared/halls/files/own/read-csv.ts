import type { z } from 'zod'
import { joined } from '../../../base/folded'
import type { Sheet } from '../../../files/sheet'
import { UnreadableFile } from '../../../files/unreadable'
import { newIdFor, newSeatIds } from '../../ids'
import { type HallPlan, hallPlan, type PlanRow, type PlanSection, zonesAtMost } from '../../plan'
import { checkSeatCount } from '../draft'
import type { Reading } from '../reading'
import { isSumWord } from '../words'
import { columns, isOwnHeading, type PlanRecordFields } from './format'

type PlanCsvRecord = PlanRecordFields & { line: number }

const { zones, sections, standing, fixtures, picture } = hallPlan.shape
const rowSchema = sections.element.shape.rows.element
const seatSchema = rowSchema.shape.seats.element
const records = ['zone', 'section', 'standing', 'fixture', 'row', 'seat', 'picture']

/** Reads our own CSV verbatim, faults included, so that a draft round-trips unchanged. Lines added by hand need no id. */
export function readOwnCsv(sheet: Sheet, reading: Reading): HallPlan {
  const entries = entriesOf(sheet, reading)
  const all = (record: string) => entries.filter(entry => entry.record === record)
  const idOf = ({ id, name, record }: PlanCsvRecord) => id ?? newIdFor(String(name ?? record))
  const each = <Schema extends z.ZodObject>(
    record: string,
    schema: Schema,
    more: (entry: PlanCsvRecord) => object,
  ) =>
    all(record)
      .map(entry => checked(schema, { ...entry, ...more(entry) }, reading))
      .filter(one => one !== undefined)
  checkSeatCount(all('seat').length)
  const plan: HallPlan = {
    zones: each('zone', zones.element, entry => ({ zoneId: idOf(entry) })),
    sections: each('section', sections.element, entry => ({ areaId: idOf(entry), rows: [] })),
    standing: each('standing', standing.element, entry => ({ areaId: idOf(entry) })),
    fixtures: each('fixture', fixtures.element, entry => ({
      fixtureId: idOf(entry),
      label: entry.name ?? '',
    })),
  }
  addUnknownZones(plan, all('seat'), reading)
  addSeats(plan, entries, reading)
  const [frame] = all('picture')
  const dataUrl = all('picture').reduce((text, { data }) => text + data, '')
  const traced = frame && checked(picture.unwrap(), { ...frame, dataUrl }, reading)
  return traced ? { ...plan, picture: traced } : plan
}

function entriesOf({ lines }: Sheet, reading: Reading): PlanCsvRecord[] {
  const at = lines.findIndex(({ cells }) => isOwnHeading(cells))
  const names = lines[at]?.cells.map(joined) ?? []
  const present = Object.entries(columns).map(
    ([name, column]) => [names.indexOf(joined(name)), ...column] as const,
  )
  return lines.slice(at + 1).flatMap(({ number, cells }) => {
    const entry: PlanCsvRecord = {
      line: number,
      record: cells[names.indexOf('record')]?.trim().toLowerCase() ?? '',
    }
    for (const [n, field, { read }] of present) if (cells[n]?.trim()) entry[field] = read(cells[n])
    if (records.includes(entry.record)) return entry
    if (entry.record !== 'record' && !isSumWord(entry.record))
      reading.reject('bad-value', entry.record, number)
    return []
  })
}

/** Parses the schema's fields from a line, or rejects the line. */
function checked<Schema extends z.ZodObject>(
  schema: Schema,
  entry: PlanCsvRecord & Record<string, unknown>,
  reading: Reading,
) {
  const fields = Object.keys(schema.shape).flatMap(field =>
    entry[field] === undefined ? [] : [[field, entry[field]]],
  )
  const { data, error } = schema.safeParse(Object.fromEntries(fields))
  const field = String(error?.issues[0]?.path[0])
  if (error) reading.reject('bad-value', `${field}: ${entry[field] ?? ''}`, entry.line)
  return data
}

/** Indexes items by both name and id. */
const indexOf = <T extends { name: string }>(things: readonly T[], idOf: (thing: T) => string) =>
  new Map<unknown, T>([
    ...things.map(one => [idOf(one), one] as const),
    ...things.map(one => [one.name, one] as const),
  ])

function addUnknownZones(plan: HallPlan, seats: readonly PlanCsvRecord[], reading: Reading): void {
  const known = indexOf(plan.zones, zone => zone.zoneId)
  const unknown = seats.flatMap(({ zone }) => (zone === undefined || known.has(zone) ? [] : String(zone)))
  if (reading.ask('unknown-zone', unknown) === 'add')
    for (const name of new Set(unknown))
      if (name && name.length <= 60) plan.zones.push({ zoneId: newIdFor(name), name })
  if (plan.zones.length > zonesAtMost) throw new UnreadableFile('too-many-zones', zonesAtMost)
}

/** A seat joins the most recent row with its row label. */
function addSeats(plan: HallPlan, entries: readonly PlanCsvRecord[], reading: Reading): void {
  const zoneOf = indexOf(plan.zones, zone => zone.zoneId)
  const sectionOf = indexOf(plan.sections, section => section.areaId)
  const newSeatId = newSeatIds()
  const added = (entry: PlanCsvRecord, { rows }: PlanSection): PlanRow | undefined => {
    const row = checked(rowSchema, { ...entry, label: entry.row, seats: [] }, reading)
    if (row) rows.push(row)
    return row
  }
  for (const entry of entries.filter(({ record }) => record === 'row' || record === 'seat')) {
    const section = sectionOf.get(entry.section)
    if (!section) reading.reject('no-section', String(entry.section ?? ''), entry.line)
    else if (entry.record === 'row') added(entry, section)
    else {
      const given = {
        kind: 'seat',
        ...entry,
        seatId: entry.id ?? newSeatId(),
        zone: zoneOf.get(entry.zone)?.zoneId,
      }
      const seat = checked(seatSchema, given, reading)
      if (seat)
        (section.rows.findLast(({ label }) => label === entry.row) ?? added(entry, section))?.seats.push(seat)
    }
  }
}
