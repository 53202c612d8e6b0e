import { join } from 'node:path'
import { type Lacked, type LackedKind, lackedKind } from '#shared/backups/restoring'
import { type ActionName, detailOf } from '#shared/contract/actions'
import { amountOf } from '#shared/drawers/figures'
import { eventActions } from '#shared/events/actions'
import { hallActions } from '#shared/halls/actions'
import { orderActions } from '#shared/orders/actions'
import { capturedMinor, returnedMinor } from '#shared/orders/order-rules'
import { readAllSequences, type VenueInBackup } from '../../../checks/audit/venue-marks'
import { hostedFolders } from '../../../cluster/data-folder'
import type { Connection } from '../../../cluster/etcd/model'
import { type AuditRecord, keyspace } from '../../../data/keyspace'
import { auditPart } from '../../../data/keyspace/audit-chain'
import type { Log } from '../../../platform/logging/log'
import { orderKey } from '../../orders'
import { doneIn, journalName } from '../../selling'
import { valuesOf } from '../changes/change'
import { openChangeJournal } from '../changes/journal'

const { audit } = keyspace

/** An action performed after a backup. Actions with the same `thing`, such as the steps of a card sale, count as one. */
interface Later {
  kind: LackedKind
  thing: string
  /** The basket that this action created from another basket. */
  basketId?: unknown
  paid?: { currency: string; amountMinor: number } | undefined
}

/** Keyed by the hash of the audit record, or by the id of the order or step. */
export type Laters = Map<string, Later>

const kindOfAction: Record<string, LackedKind | undefined> = {
  'shift-closed': 'z-reports',
  'shift-opened': 'shifts',
  'cash-moved': 'movements',
  'settlement-closed': 'settlements',
  'customer-created': 'customers',
  'customer-changed': 'customers',
  'customer-merged': 'customers',
  'customer-split': 'customers',
  'customer-erased': 'erasures',
  'api-key-made': 'keys',
  'api-key-share-set': 'keys',
  'api-key-revoked': 'keys',
  'ticket-key-revoked': 'keys',
} satisfies Partial<Record<ActionName, LackedKind>>

const makingAnOrder: readonly string[] = [
  'sale',
  'payment-begun',
  'reservation',
  'invoice-issued',
  'card-charged',
  'card-replaced',
  'brought-back',
] satisfies ActionName[]

type SequencesByTerminal = Pick<VenueInBackup, 'ledgers'>

function lacksOrder({ ledgers: allSequences }: SequencesByTerminal, number: unknown): boolean {
  const [, till = '', n] = /^(.+)-(\d+)$/.exec(String(number)) ?? []
  return Number(n) > (allSequences[till]?.lastOrder ?? 0)
}

function paidIn(record: AuditRecord): Later['paid'] {
  const { posting } = record
  if (posting) return { currency: posting.currency, amountMinor: amountOf(posting.money) }
  // The sales that `populate` writes have no posting.
  const { currency, totalMinor } = detailOf(record, 'sale') ?? {}
  return currency && totalMinor ? { currency, amountMinor: totalMinor } : undefined
}

export function laterOf(backup: SequencesByTerminal, record: AuditRecord): Later {
  const { action, subject, detail, hash } = record
  if (action in eventActions || action in hallActions) return { kind: 'events', thing: hash }
  if (!(action in orderActions))
    return { kind: kindOfAction[action] ?? 'other', thing: hash, basketId: detail.basketId }
  const paid = paidIn(record)
  return makingAnOrder.includes(action) && lacksOrder(backup, detail.number)
    ? { kind: 'orders', thing: subject, paid }
    : { kind: 'steps', thing: String(detail.operationId ?? hash), paid }
}

const recordsAtOnce = 500

/**
 * The actions in the running venue that are missing from a backup. Compares audit record numbers, because revisions do
 * not survive a restore.
 */
export async function laterInVenue(backup: VenueInBackup, connection: Connection): Promise<Laters> {
  const laters: Laters = new Map()
  for (const [till, { lastAudit }] of Object.entries(await readAllSequences(connection)))
    for (let n = (backup.ledgers[till]?.lastAudit ?? 0) + 1; n <= lastAudit; n += recordsAtOnce) {
      const keyOf = (at: number) => audit.key(till, auditPart(at))
      const { kvs } = await connection.range(keyOf(n), keyOf(n + recordsAtOnce))
      for (const record of valuesOf({ writes: kvs }, audit)) laters.set(record.hash, laterOf(backup, record))
    }
  return laters
}

/**
 * The actions in a till's change journal that are missing from a backup. Undefined if the journal has nothing for the
 * backup's venue.
 */
export async function laterInChanges(backup: VenueInBackup, ownDir: string, log: Log) {
  let laters: Laters | undefined
  const isLater = ({ key }: { key: string }) => {
    const [till = '', n] = audit.parts(key) ?? []
    return Number(n) > (backup.ledgers[till]?.lastAudit ?? 0)
  }
  for await (const { houseId, writes } of openChangeJournal(ownDir, 'till', log).lines()) {
    if (houseId !== backup.houseId) continue
    laters ??= new Map()
    for (const record of valuesOf({ writes: writes.filter(isLater) }, audit))
      laters.set(record.hash, laterOf(backup, record))
  }
  return laters
}

async function* doneAt(ownDir: string) {
  for (const folder of ['', ...Object.values(hostedFolders)]) yield* doneIn(join(ownDir, folder, journalName))
}

/** The orders and steps in a till's sales journals that are missing from a backup. Undefined if the till has never made a sale. */
export async function laterInSales(backup: VenueInBackup, ownDir: string) {
  let laters: Laters | undefined
  for await (const { order, operationId } of doneAt(ownDir)) {
    laters ??= new Map()
    const isLacked = lacksOrder(backup, order.number)
    const step = order.steps?.find(one => one.operationId === operationId)
    if (step && step.at > (backup.lastAt ?? '') && !(isLacked && makingAnOrder.includes(step.action)))
      laters.set(step.operationId, { kind: 'steps', thing: step.operationId })
    if (!isLacked) continue
    const paid = { currency: order.currency, amountMinor: capturedMinor(order) - returnedMinor(order) }
    laters.set(order.orderId, { kind: 'orders', thing: orderKey(order.orderId), paid })
  }
  return laters
}

/** Totals the actions by kind. @param journaled the actions that this till can recover */
export function tally(laters: Laters, journaled: Laters): Lacked[] {
  const known = new Set([...journaled.values()].map(({ thing }) => thing))
  return lackedKind.options.flatMap(kind => {
    const own = [...laters.values()].filter(later => later.kind === kind)
    const things = [...new Set(own.map(({ thing }) => thing))]
    const money: Lacked['money'] = {}
    for (const { paid } of own)
      if (paid?.amountMinor) money[paid.currency] = (money[paid.currency] ?? 0) + paid.amountMinor
    const back = things.filter(thing => known.has(thing)).length
    return things.length > 0 ? { kind, count: things.length, back, money } : []
  })
}
