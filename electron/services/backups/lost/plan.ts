import { newId } from '#shared/base/ids'
import { isAction } from '#shared/contract/actions'
import { saySame, withSeatsMoved } from '#shared/moves/moved-tickets'
import type { Order, OrderStep } from '#shared/orders/order'
import { keptLines, openCard } from '#shared/orders/order-rules'
import type { Compare, Connection, Op } from '../../../cluster/etcd/model'
import { remove, unchanged } from '../../../cluster/etcd/txn'
import { formatVersions } from '../../../data/keyspace'
import { placeAt, type ReplicaState } from '../../../data/replica'
import { reaches } from '../../../terminal/format-version'
import type { Uses } from '../../../terminal/uses'
import { orderKey } from '../../orders'
import { keptFor } from '../../selling'
import { codesAgain } from './codes'
import { type Behind, requireOwnNumbers, sequencesBehind } from './numbers'
import { obstacle } from './obstacle'
import { placesAgain } from './places'
import { type LostOrderChanges, type LostRecord, lostSteps, type OrderStates } from './records'
import { onFreeStandingPlaces } from './standing'

/** A recovery plan, excluding the writes for the order and its records. */
export interface LostSalePlan extends OrderStates {
  records: LostRecord[]
  behind: Behind[]
  compare: Compare[]
  success: Op[]
}

/**
 * Plans the recovery of a loss. Nothing is written, so the list can show the outcome in advance.
 * @throws Refusal `NOT_BROUGHT_BACK`
 */
export async function planned(
  parts: Uses<'connection' | 'replica'>,
  loss: LostOrderChanges,
): Promise<LostSalePlan> {
  const { connection, replica } = parts
  if (!loss.after) throw obstacle('unknown')
  const { before } = loss
  const after = before?.number === loss.after.number ? withNotes(before, loss.after) : loss.after
  const hasStep = (lostId: string) =>
    after.operations.some(id => lostId === id || lostId === `${id}.${after.orderId}`)
  const records = loss.records.filter(
    ({ lost }) => !lost.action || hasStep(lost.lostId) || lost === loss.last.lost,
  )
  const kept = await keptForAll(connection, records)
  const compare = [
    unchanged(orderKey(after.orderId), loss.kv?.modRevision ?? 0),
    ...records.map(({ kv }) => unchanged(kv.key, kv.modRevision)),
  ]
  const isThere = before && after.operations.every(id => before.operations.includes(id))
  if (before && !isThere && hasChanged(before, after)) throw obstacle('changed')
  if (!isThere && openCard(after)) throw obstacle('card')
  // An older till's audit would count the order's sale twice.
  if (before && !reaches(replica.state, formatVersions.changes)) throw obstacle('level')
  if (after.entries && !reaches(replica.state, formatVersions.entries)) throw obstacle('level')
  if (isThere)
    return { before, after: before, records, behind: [], compare, success: kept.map(key => remove(key)) }
  const mayMove = reaches(replica.state, formatVersions.changes)
  await replica.open(after.lines.map(({ eventId }) => eventId))
  const states = {
    before,
    after: mayMove
      ? relabelled(replica.state, onFreeStandingPlaces(replica.state, { before, after }, kept))
      : after,
  }
  const places = await placesAgain(parts, states, kept)
  const codes = await codesAgain(connection, states)
  await requireOwnNumbers(connection, states)
  return {
    ...states,
    records,
    behind: await sequencesBehind(parts, after),
    compare: [...compare, ...places.compare, ...codes.compare],
    success: [...places.success, ...codes.success],
  }
}

export async function keptForAll(connection: Connection, records: readonly LostRecord[]): Promise<string[]> {
  const claims = await Promise.all(records.map(({ lost }) => keptFor(connection, lost)))
  return [...new Set(claims.flat().map(({ key }) => key))]
}

const isNote = ({ action }: OrderStep) => isAction(action, 'note-set')

/** Notes never cause a conflict. If there is both a lost note and one written after the restore, the latter wins. */
function withNotes(now: Order, remembered: Order): Order {
  const { note } = lostSteps({ before: remembered, after: now }).some(isNote) ? now : remembered
  const notes = lostSteps({ before: now, after: remembered }).filter(isNote)
  const lost = remembered.operations.filter(id => !now.operations.includes(id))
  if (lost.length > notes.length) return { ...remembered, note }
  return { ...now, note, operations: [...now.operations, ...lost], steps: [...(now.steps ?? []), ...notes] }
}

/** Ignores notes and expiry: the reservation expired only because its payment or extension was missing. */
function hasChanged(now: Order, remembered: Order): boolean {
  // A retried API call recreates its order with the same id and a different number.
  if (now.number !== remembered.number) return true
  const harmless = (now.steps ?? []).filter(({ action }) =>
    isAction(action, 'brought-back', 'reservation-expired', 'note-set'),
  )
  const known = new Set([...remembered.operations, ...harmless.map(({ operationId }) => operationId)])
  return !now.operations.every(id => known.has(id))
}

/** Updates a lost order's labels and doors if its performance has since moved to another plan. */
function relabelled(state: ReplicaState, lost: Order): Order {
  return [...new Set(lost.lines.map(({ eventId }) => eventId))].reduce((order, eventId) => {
    const inventory = state.inventories.get(eventId)
    if (!inventory?.event?.value.move) return order
    const changes = keptLines(order).flatMap(line => {
      const found = line.eventId === eventId && placeAt(state, inventory, line)
      if (!found) return []
      const { area, slot, placeLabel, kind, door, viewNote } = found
      const seatKind = kind === 'seat' ? undefined : kind
      const to = { areaId: area.areaId, slot, areaName: area.name, placeLabel, seatKind, door, viewNote }
      return saySame(line, to) ? [] : { from: line, to }
    })
    return changes.length > 0 ? withSeatsMoved(order, newId(), changes) : order
  }, lost)
}
