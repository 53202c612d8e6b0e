import type { Undone } from '#shared/imports/contract'
import type { ImportEntry } from '#shared/imports/entries'
import type { Staying, WhyStays } from '#shared/imports/staying'
import { sum } from '#shared/orders/worth'
import {
  asLeftBy,
  type ExistingRecord,
  type ImportedRecords,
  isFromFiles,
  isUntouched,
  type ListImporter,
  unchangedFrom,
  wasChangedAfter,
} from './shelf'
import type { ImportWriter } from './writer'

interface UndoImportRequest {
  importId: string
  isTrial: boolean
  /** The imports of the same kind that have already been undone. */
  earlier: readonly string[]
}

/** Removes an import's new records and reverts its changes. If a transaction fails, call the returned function again. */
export function createTakeBack({ importId, isTrial, earlier }: UndoImportRequest) {
  const isOwn = ({ value }: ExistingRecord) => value.brought?.importId === importId
  const isChangedLater = ({ value }: ExistingRecord) => wasChangedAfter(value, importId)
  /** An earlier undo may have kept records that this import's orders needed. They are now removed along with those orders. */
  const isLeftOver = ({ value }: ExistingRecord) =>
    earlier.includes(value.brought?.importId ?? '') && isFromFiles(value) && !value.brought?.before
  /** The import's row count on the first attempt. */
  let brought: number | undefined

  /**
   * @param needed the keys of records that must not be removed
   * @returns the records that remain
   */
  async function undo(
    kept: ImportedRecords,
    writer: ImportWriter,
    needed = new Set<string>(),
  ): Promise<Map<ExistingRecord, WhyStays>> {
    const left = new Map<ExistingRecord, WhyStays>(
      kept.records
        .filter(isChangedLater)
        .map(held => [held, isUntouched(held.value) ? 'later-import' : 'changed-here']),
    )
    // A record may not be restorable until another record releases a seat or an address.
    for (let waiting = kept.records.filter(isOwn), tried = 0; waiting.length !== tried; ) {
      tried = waiting.length
      for (const held of waiting) {
        const before = unchangedFrom(held.value)
        const write = !isUntouched(held.value)
          ? 'changed-here'
          : !before && needed.has(held.key)
            ? 'awaits-order'
            : await kept.restore(held, before)
        if (typeof write === 'string') left.set(held, write)
        else {
          left.delete(held)
          if (!isTrial) await writer.add(write)
        }
      }
      waiting = waiting.filter(held => left.has(held))
    }
    for (const write of isTrial ? [] : ((await kept.consequences?.()) ?? [])) await writer.add(write)
    return left
  }

  const named = (kept: ImportedRecords, left: Map<ExistingRecord, WhyStays>): Staying[] =>
    [...left].map(([held, why]) => ({ name: kept.nameOf(held), why })).filter(item => item.name)

  return async (
    shelf: ListImporter<ImportEntry>,
    writer: ImportWriter,
  ): Promise<Undone & { stay: Staying[] }> => {
    const rowsOf = (held: ExistingRecord) =>
      shelf.rowsOf?.({ ...held, value: asLeftBy(held.value, importId) }) ?? 1
    const own = shelf.records
      .filter(isOwn)
      .map(held => ({ held, rows: rowsOf(held), isChange: Boolean(held.value.brought?.before) }))
    brought ??= sum(own.map(({ rows }) => rows))
    const left = await undo(shelf, writer)
    const gone = own.filter(({ held }) => !left.has(held))
    const counts = {
      undone: brought - sum(own.map(({ held, rows }) => (left.has(held) ? rows : 0))),
      restored: sum(gone.map(({ rows, isChange }) => (isChange ? rows : 0))),
      forgotten: gone.filter(({ rows, isChange }) => rows === 0 && !isChange).length,
    }
    const stay = named(shelf, left)
    if (isTrial) return { ...counts, stay }
    let hasLater = [...left.values()].includes('later-import')
    const needed = [...left].flatMap(([{ value }, why]) => {
      const now = shelf.needs?.(value) ?? []
      const then = why === 'later-import' ? (shelf.needs?.(asLeftBy(value, importId)) ?? []) : []
      return then.filter(key => !now.includes(key))
    })
    for (const open of shelf.others ?? []) {
      await writer.flush()
      const kept = await open()
      const theirs = await undo(kept, writer, new Set(needed))
      stay.push(...named(kept, theirs))
      hasLater ||= [...theirs.values()].includes('later-import')
      for (const held of kept.records.filter(isLeftOver)) {
        const write = await kept.restore(held, undefined)
        if (typeof write !== 'string') await writer.add(write)
      }
    }
    // The rest can be undone once the later import has been undone.
    await writer.flush({
      ...(!hasLater && { state: 'taken-back' }),
      stayed: sum([...left.keys()].map(held => rowsOf(held) || 1)),
    })
    return { ...counts, stay }
  }
}
