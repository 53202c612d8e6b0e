import { Refusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import { type ImportRecord, listedAtMost } from '#shared/imports/contract'
import type { Entries, Entry, Kind } from '#shared/imports/entries'
import { traitsOf } from '#shared/imports/fates'
import { goesOnAfter, noVerdicts } from '#shared/imports/in-parts'
import { sum } from '#shared/orders/worth'
import { allUnder } from '../../../cluster/all-under'
import { keyspace, levels } from '../../../keyspace'
import type { Actor } from '../../../terminal/book'
import { caughtUp } from '../../../terminal/caught-up'
import { instantOf } from '../../../terminal/clock'
import { editTries, found } from '../../../terminal/edit-record'
import { reaches } from '../../../terminal/house-level'
import { raiseFor } from '../../../terminal/raise-level'
import { shopImportsOf } from '../house/import'
import { giftShelf, voucherShelf } from './codes'
import { customerShelf } from './customers'
import { eventShelf } from './events'
import { houseTermsOf } from './house-terms'
import { takenAs } from './price-types'
import type { Records, Taken } from './shelf'
import {
  type Held,
  isFromFiles,
  isUntouched,
  type Occasion,
  type Parts,
  type Shelf,
  unchangedFrom,
  wasChangedAfter,
} from './shelf'
import { ticketShelf } from './tickets'
import { Outdated, openWriter, type Writer } from './writer'

const shelves = {
  customers: customerShelf,
  events: eventShelf,
  tickets: ticketShelf,
  'gift-cards': giftShelf,
  vouchers: voucherShelf,
} satisfies Record<Kind, unknown>

const openShelf = (kind: Kind, occasion: Occasion) => shelves[kind](occasion) as Promise<Shelf<Entry>>

const keptMs = 30_000

export type Imports = Service<'imports', 'list' | 'bring' | 'takeBack' | 'all'>

/** Lists that a house brings from another system. The page or the command has read the file, and sends its entries. */
export function createImports(parts: Parts): Imports {
  const { connection, replica, book, clock } = parts
  /** What the last part worked with, kept for the next one. */
  let last: { importId: string; shelf: Shelf<Entry>; writer: Writer } | undefined

  const stored = async () =>
    (await allUnder(connection, keyspace.listImport.prefix())).map(kv => keyspace.listImport.read(kv))

  /** Runs `work` again while records change under it. */
  async function patiently<T>(what: string, work: () => Promise<T>): Promise<T> {
    for (let tries = 0; tries < editTries; tries++)
      try {
        return await work()
      } catch (error) {
        keep(undefined)
        if (!(error instanceof Outdated)) throw error
      }
    throw new Refusal('EDITED_MEANWHILE', { what })
  }

  async function bring(
    by: Actor,
    { importId, fileName, isTrial, isLast, isAgain, eventIds = [], part }: Input<'imports', 'bring'>,
  ) {
    const { kind, entries } = part
    const isRaised = isTrial
      ? reaches(replica.state, levels.changes)
      : await raiseFor(parts, by, levels.changes)
    if (!isRaised) throw new Refusal('HOUSE_NOT_RAISED', {})
    const occasion = { parts, by, importId }
    const record: ImportRecord = {
      importId,
      kind,
      fileName,
      at: instantOf(clock),
      by: by.username,
      made: 0,
      changed: 0,
      state: 'begun',
    }
    const verdicts = { ...noVerdicts(), takenAs: takenAs(replica.state, part) }
    const { fates, refused, here, priced } = verdicts
    await patiently(fileName, async () => {
      if (isAgain && last?.importId !== importId) throw new Refusal('EDITED_MEANWHILE', { what: fileName })
      const writer =
        last?.importId === importId ? last.writer : await openWriter(occasion, record, 'rows-imported')
      const shelf = last?.writer === writer ? last.shelf : await openShelf(kind, occasion)
      keep({ importId, writer, shelf })
      async function writeFirst({ write }: Pick<Taken, 'write'>) {
        if (write && !isTrial) await writer.add(await write())
      }
      refused.length = priced.length = 0
      let rows = { made: 0, changed: 0 }
      for (const [n, entry] of entries.entries()) {
        const taken = await shelf.take(entry, {
          goesOn: goesOnAfter(part, n),
          part: entries,
          eventIds,
          writeFirst,
        })
        const { fate, write } = taken
        // After a transaction that failed, all entries are taken again, and those that were written are the same.
        if (fate !== 'same' || fates[n] === undefined) fates[n] = fate
        if (taken.prices) priced.push({ n, prices: taken.prices })
        if (taken.refused) refused.push({ ...taken.refused, n })
        // The proof needs all that the house has left as they are.
        const isShown = fate === 'kept' || fate === 'came-in' || (isTrial && here.length < listedAtMost)
        if (isShown && taken.here) here.push({ n, entry: taken.here, after: taken.after })
        const { counts } = traitsOf(fate)
        if (counts === 'made' || counts === 'changed') rows[counts]++
        if (!write || isTrial) continue
        await writer.add({ ...(await write()), rows })
        rows = { made: 0, changed: 0 }
      }
      if (!isTrial) await writer.flush({ state: isLast ? 'done' : 'begun', lastOrder: shelf.lastOrder?.() })
      else if (isLast) verdicts.unlisted = (await shelf.unlisted?.(eventIds)) ?? []
      if (isLast && !shelf.hasRefused?.()) keep(undefined)
    })
    return verdicts
  }

  /** A shelf can be large, so that of an import which was stopped is let go. */
  let forget = () => {}
  function keep(open: typeof last) {
    forget()
    last = open
    forget = open ? clock.after(keptMs, () => keep(undefined)) : () => {}
  }

  return {
    async list() {
      const imports = (await stored()).sort((a, b) => b.at.localeCompare(a.at))
      const hasOldTickets = imports.some(({ kind, state }) => kind === 'tickets' && state !== 'taken-back')
      return {
        imports,
        shops: await shopImportsOf(connection),
        house: { ...houseTermsOf(await caughtUp(parts)), hasOldTickets },
      }
    },
    bring,

    async takeBack(by, { importId, isTrial }) {
      const record = (await stored()).find(own => own.importId === importId)
      const kind = found(record?.kind === 'other' ? undefined : record?.kind, 'import', importId)
      const occasion = { parts, by, importId }
      const gone = new Set<string | undefined>(
        (await stored()).flatMap(own =>
          own.kind === kind && own.state === 'taken-back' && own.importId !== importId ? own.importId : [],
        ),
      )
      let brought: number | undefined
      return patiently(importId, async () => {
        const writer = await openWriter(occasion, { ...found(record, 'import', importId) }, 'rows-taken-back')
        const shelf = await openShelf(kind, occasion)
        const stay: string[] = []
        let hasLater = false
        const rowsIn = (kept: Records, those: readonly Held[]) =>
          those.reduce((all, held) => all + (kept.rowsOf?.(held) ?? 1), 0)
        /** @returns the records that stay */
        async function undo(kept: Records) {
          const later = kept.records.filter(({ value }) => wasChangedAfter(value, importId))
          hasLater ||= later.length > 0
          let left = kept.records.filter(({ value }) => value.brought?.importId === importId)
          // A record may wait for a seat or an address that another one gives up.
          for (let tried: typeof left = []; tried.length !== left.length; ) {
            tried = left
            left = []
            for (const held of tried) {
              const write = isUntouched(held.value) && (await kept.restore(held, unchangedFrom(held.value)))
              if (!write) left.push(held)
              else if (!isTrial) await writer.add(write)
            }
          }
          for (const write of isTrial ? [] : (kept.consequences?.() ?? [])) await writer.add(write)
          stay.push(...[...later, ...left].map(held => kept.nameOf(held)))
          return left
        }
        const own = shelf.records.filter(({ value }) => value.brought?.importId === importId)
        brought ??= rowsIn(shelf, own)
        const changedLater = rowsIn(
          shelf,
          shelf.records.filter(({ value }) => wasChangedAfter(value, importId)),
        )
        const changes = new Map(
          own.flatMap(held => (held.value.brought?.before ? [[held, rowsIn(shelf, [held])]] : [])),
        )
        const noted = own.filter(held => rowsIn(shelf, [held]) === 0 && !held.value.brought?.before)
        const left = await undo(shelf)
        for (const held of left) changes.delete(held)
        const staying = rowsIn(shelf, left)
        const counts = {
          undone: brought - staying,
          restored: sum([...changes.values()]),
          forgotten: noted.filter(held => !left.includes(held)).length,
        }
        if (isTrial) return { ...counts, stay: stay.filter(Boolean) }
        for (const open of shelf.others ?? []) {
          await writer.flush()
          const kept = await open()
          await undo(kept)
          // What an earlier import had to leave for this one's orders goes with them.
          for (const held of kept.records.filter(
            ({ value }) => gone.has(value.brought?.importId) && isFromFiles(value),
          )) {
            const write = !held.value.brought?.before && (await kept.restore(held, undefined))
            if (write) await writer.add(write)
          }
        }
        // The rest can be taken back after the later import.
        await writer.flush({ ...(!hasLater && { state: 'taken-back' }), stayed: staying + changedLater })
        return { ...counts, stay: stay.filter(Boolean) }
      })
    },

    async all(by, { kind }) {
      const entry = {
        actor: by.username,
        subject: keyspace.user.prefix(),
        action: 'customer-exported',
        detail: {},
      } as const
      if (kind === 'customers' || kind === 'tickets')
        await book.administer({ compare: [], success: [], entry })
      return {
        kind,
        entries: await (await openShelf(kind, { parts, by, importId: '' })).entries(),
      } as Entries
    },
  }
}
