import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { highest } from '#shared/drawers/last-numbers'
import {
  draftOf,
  hasNews,
  markOfPaper,
  type Settlement,
  type SettlementDraft,
  scopeOf,
} from '#shared/drawers/settlement'
import { safe } from '#shared/drawers/shift'
import { statementIn, statementQuestion } from '#shared/drawers/statement'
import { coded } from '#shared/languages/coded'
import { put } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd, seriesKey, settlementKey } from '../../data/keyspace'
import { chainHash } from '../../data/keyspace/audit-chain'
import type { WarehouseCalls } from '../../data/warehouse/protocol'
import { carryOut } from './carry-out'
import type { CashBook } from './cash-book'
import { movementDetail, requireHeld, requireWitness, type Witnesses } from './movements'
import type { DrawerOptions } from './options'
import { readRange } from './records'

interface SettlementOptions extends DrawerOptions {
  warehouse: Pick<WarehouseCalls, 'read'>
  witnesses: Witnesses
  venue(): { venueName?: string | null | undefined }
  letterhead(): string[]
}

export type Settlements = Service<'reports', 'settlements' | 'settle'>

/** Closes settlements with promoters. Each is a drawer step, so two are never closed concurrently. */
export function createSettlements(options: SettlementOptions): Settlements {
  const { connection, warehouse, venue, letterhead, tell } = options
  const { settlement: kind } = keyspace
  const readClosed = async (revision?: number) =>
    (await readRange(connection, kind.prefix(), prefixEnd(kind.prefix()), revision)).map(kind.read)

  async function readStatement(eventIds: readonly string[], currency: string, closed: readonly Settlement[]) {
    const covered = scopeOf(closed, eventIds, currency)?.eventIds ?? []
    const [page] = await warehouse.read([statementQuestion(covered, currency)])
    // If the reporting copy is missing an earlier settlement, this settlement would reverse the earlier payment.
    if (!page || closed.some(({ revision }) => revision > page.revision))
      throw new Refusal('REPORTS_NOT_READY', {})
    return { revision: page.revision, ...statementIn(page) }
  }

  return {
    async settlements() {
      const [settlements, kv] = await Promise.all([readClosed(), connection.get(seriesKey)])
      return { settlements, last: kv && highest(keyspace.series.read(kv)), letterhead: letterhead() }
    },

    async settle(by, { operationId, eventIds, seen, paidBy, witness, unlessShort }) {
      const { currency } = seen
      const isInCash = paidBy === 'cash' && seen.dueMinor !== 0
      if (isInCash) await requireWitness(options, by, Math.abs(seen.dueMinor), witness)

      const paid = await carryOut(options, by, operationId, async (cash, readAt) => {
        const closed = await readClosed(readAt)
        const { revision, sales, ...figures } = await readStatement(eventIds, currency, closed)
        const draft = draftOf(closed, { eventIds, currency, ...figures, last: cash.series }, seen)
        if (!draft || !hasNews(draft) || chainHash(draft) !== chainHash(seen))
          throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.settlement() })
        if (unlessShort && isInCash && draft.dueMinor > 0)
          await requireHeld(connection, safe, { amountMinor: draft.dueMinor, currency })
        const movement = isInCash ? payAtSafe(cash, draft, witness?.username) : undefined
        const { at, terminalId, version } = cash.now
        const occasion = { house: venue().venueName ?? '', at, by: by.username, terminalId, version }
        const unsealed = {
          ...draft,
          ...occasion,
          letterhead: letterhead(),
          sales,
          paidBy,
          movement: movement?.number,
          revision,
        }
        const hash = chainHash(unsealed)
        const { number, supplement } = draft
        if (supplement === 0) cash.series.lastSettlement = number
        else cash.series.lastSupplements = { ...cash.series.lastSupplements, [number]: supplement }
        return {
          action: 'settlement-closed',
          drawer: safe,
          subject: settlementKey(draft),
          detail: { number, supplement, hash, ...(movement && { moved: movementDetail(movement) }) },
          also: [put(settlementKey(draft), kind.encode({ ...unsealed, hash }))],
          result: movement,
        }
      })
      tell(paid && { is: 'moved', movement: paid, isHere: false })
    },
  }
}

/** Pays the promoter from the safe, or deposits what the promoter owes. */
function payAtSafe(cash: CashBook, draft: SettlementDraft, witness?: string) {
  const { currency, dueMinor } = draft
  const reason = markOfPaper(draft)
  return cash.move(
    { kind: 'promoter', drawer: safe, currency, amountMinor: Math.abs(dueMinor), reason, witness },
    { [dueMinor > 0 ? 'from' : 'to']: cash.safeShift(), day: cash.now.today },
  )
}
