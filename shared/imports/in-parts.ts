import { newId } from '../base/ids'
import type { Input } from '../contract/service'
import { type Fate, partAtMost } from './contract'
import type { Entries } from './entries'

export interface Bringing {
  bring(part: Input<'imports', 'bring'>): Promise<{ fates: Fate[] }>
  fileName: string
  isTrial: boolean
  /** Told after each part. The import stops if it answers `false`. */
  goesOn(done: number): boolean
}

/** A performance and a gift card each take a transaction, so their parts are smaller. */
const partSizes = { customers: partAtMost, events: 20, 'gift-cards': 200, vouchers: 200 }

/** Sends a file's entries to the till. @returns the fates of those that were sent */
export async function bringInParts(
  { kind, entries }: Entries,
  { bring, goesOn, fileName, isTrial }: Bringing,
) {
  const importId = newId()
  const fates: Fate[] = []
  while (fates.length < entries.length) {
    const until = fates.length + partSizes[kind]
    const part = { kind, entries: entries.slice(fates.length, until) } as Entries
    const isLast = until >= entries.length
    fates.push(...(await bring({ importId, fileName: fileName.slice(0, 200), isTrial, isLast, part })).fates)
    if (!goesOn(fates.length)) break
  }
  return { importId, fates }
}

export const countOf = (fates: readonly Fate[], ...wanted: Fate[]): number =>
  fates.filter(fate => wanted.includes(fate)).length

export const writtenOf = (fates: readonly Fate[]): number => countOf(fates, 'new', 'namesake', 'changed')
