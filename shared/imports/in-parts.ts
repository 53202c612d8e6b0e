import { newId } from '../base/ids'
import type { Input } from '../contract/service'
import { type Fate, partAtMost, type Verdicts } from './contract'
import type { Entries } from './entries'

export interface Bringing {
  bring(part: Input<'imports', 'bring'>): Promise<Verdicts>
  fileName: string
  isTrial: boolean
  /** Told after each part. The import stops if it answers `false`. */
  goesOn(done: number): boolean
}

/** A performance and a gift card each take a transaction, so their parts are smaller. */
const partSizes = { customers: partAtMost, events: 20, tickets: 300, 'gift-cards': 200, vouchers: 200 }

/** Whether the entry after `n` belongs to the same order. Such entries are written together. */
export const goesOnAfter = ({ kind, entries }: Entries, n: number): boolean =>
  kind === 'tickets' && n + 1 < entries.length && entries[n]?.order.key === entries[n + 1]?.order.key

/** Sends a file's entries to the till. @returns the fates of those that were sent */
export async function bringInParts(found: Entries, { bring, goesOn, fileName, isTrial }: Bringing) {
  const { kind, entries } = found
  const importId = newId()
  const all = noVerdicts()
  const { fates } = all
  const sold = found.kind === 'tickets' ? found.entries : []
  const eventIds = [...new Set(sold.flatMap(({ performance: own }) => (typeof own === 'string' ? own : [])))]
  while (fates.length < entries.length) {
    const from = fates.length
    let until = from + partSizes[kind]
    while (until < from + partAtMost && goesOnAfter(found, until - 1)) until++
    const part = { kind, entries: entries.slice(from, until) } as Entries
    const isLast = until >= entries.length
    const answer = await bring({
      importId,
      fileName: fileName.slice(0, 200),
      isTrial,
      isLast,
      eventIds,
      part,
    })
    fates.push(...answer.fates)
    all.refused.push(...answer.refused.map(own => ({ ...own, n: from + own.n })))
    all.here.push(...answer.here.map(own => ({ ...own, n: from + own.n })))
    all.unlisted.push(...answer.unlisted)
    if (!goesOn(fates.length)) break
  }
  return { importId, ...all }
}

export const noVerdicts = (): Verdicts => ({ fates: [], refused: [], here: [], unlisted: [] })

export const countOf = (fates: readonly Fate[], ...wanted: Fate[]): number =>
  fates.filter(fate => wanted.includes(fate)).length

export const isNew = (fate: Fate): boolean =>
  ['new', 'namesake', 'same-number', 'joins', 'shares-code', 'beyond-quota'].includes(fate)

export const writtenOf = (fates: readonly Fate[]): number =>
  fates.filter(isNew).length + countOf(fates, 'changed', 'replaces', 'final')
