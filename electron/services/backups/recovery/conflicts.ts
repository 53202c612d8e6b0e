import type { Conflict, ConflictReason } from '#shared/backups/recovery'
import { markOfPaper } from '#shared/drawers/settlement'
import { isSameShift } from '#shared/drawers/shift'
import type { KeyValue, Op } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { drawerKey, keyspace, kindAndParts, kindOf } from '../../../data/keyspace'
import type { ReplicaState } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'
import { orderIn, orderKey } from '../../orders'
import { listLost, lostOrder, lostStep } from '../../selling'
import { idOf, type JournalledChange, ordersOf, valuesOf } from '../changes/change'
import { drawerStepOf, recoversDrawerSteps } from './drawer-steps'

const { audit, conflict, recovered, importRun, closing, drawer, gift, voucher, settlement } = keyspace

/**
 * Records a conflict for a change that cannot be recovered. The change's effects on orders are added to the lost sales,
 * which keep their places.
 * @param keys the current values of the change's keys in the cluster, after `revision`
 * @returns the writes that complete the change's replay
 */
export async function listing(
  parts: Uses<'connection' | 'replica' | 'log'>,
  change: JournalledChange,
  keys: ReadonlyMap<string, KeyValue>,
  revision: number,
  findReason: () => Promise<ConflictReason>,
): Promise<Op[]> {
  const id = idOf(change)
  const dealtWith = put(recovered.key(id), recovered.encode({}))
  const listed = (one: Parameters<typeof conflict.encode>[0]) =>
    put(conflict.key(one.changeId), conflict.encode(one))
  const [run] = valuesOf(change, importRun)
  if (run) {
    const { importId: name, startedAt: at } = run
    const reason = await findReason()
    return [
      dealtWith,
      listed({ changeId: `${change.eraId}.${name}`, at, topic: 'import', name, reason, locks: [] }),
    ]
  }
  if (keys.has(conflict.key(id))) return []
  const [record] = valuesOf(change, audit)
  const orders = ordersOf(change)
  await parts.replica.reached(revision)
  if (record && orders.length > 0) {
    for (const order of orders) {
      const known = orderIn(keys.get(orderKey(order.orderId)))
      const operationId = order.operations.at(-1) ?? id
      if (known?.operations.includes(operationId)) continue
      await listLost(parts, known ? lostStep(order, operationId, record.terminalId) : lostOrder(order))
    }
    return [dealtWith]
  }
  const { state } = parts.replica
  const subject = subjectOf(change, state)
  if (!record && subject.topic === 'other') {
    const kinds = change.writes.map(({ key }) => kindOf(key)?.name)
    parts.log.info(
      { 'event.action': 'change-outdated', kinds },
      'a till’s own housekeeping change has since been redone',
    )
    return [dealtWith]
  }
  const { at = change.at, terminalId, actor, action } = record ?? {}
  const reason = await findReason()
  const step = drawerStepOf(change)
  const ofShift = {
    shift: step?.mark,
    ...(reason.why !== 'damaged' && recoversDrawerSteps(parts) && { step }),
  }
  const locks = locksOf(change, state)
  return [listed({ changeId: id, at, ...subject, ...ofShift, reason, terminalId, actor, action, locks })]
}

/** Describes the change in a manager's terms. Printed documents take priority, since the manager has those to hand. */
function subjectOf(
  change: JournalledChange,
  state: ReplicaState,
): Pick<Conflict, 'topic' | 'name' | 'start' | 'money' | 'moved'> {
  const idIn = (...kinds: unknown[]) =>
    change.writes.map(({ key }) => kindAndParts(key)).find(one => kinds.includes(one?.kind))?.parts[0]
  const [closed] = valuesOf(change, closing)
  if (closed) {
    const { currency = closed.shift.currency, expectedMinor = 0 } = closed.report.sections[0] ?? {}
    return { topic: 'z-report', name: String(closed.z), money: { amountMinor: expectedMinor, currency } }
  }
  const [settled] = valuesOf(change, settlement)
  if (settled) {
    const { dueMinor: amountMinor, currency, lines } = settled
    const name = [markOfPaper(settled), ...new Set(lines.map(({ event }) => event))].join(', ')
    return { topic: 'settlement', name, money: { amountMinor, currency } }
  }
  const [moved] = valuesOf(change, keyspace.movement)
  const money = moved && { amountMinor: moved.amountMinor, currency: moved.currency }
  if (moved && moved.kind !== 'float') {
    const way = moved.from?.drawer === moved.drawer ? 'out' : 'in'
    return { topic: 'movement', name: String(moved.number), money, moved: { kind: moved.kind, way } }
  }
  const tray = valuesOf(change, drawer).sort((a, b) => b.number - a.number)[0]
  if (tray) return { topic: 'shift', name: tray.shift?.number.toString(), money }
  const [card] = valuesOf(change, gift)
  if (card)
    return {
      topic: 'gift-card',
      name: idIn(gift),
      money: { amountMinor: card.balanceMinor, currency: card.currency },
    }
  if (idIn(voucher)) return { topic: 'voucher', name: idIn(voucher) }
  if (idIn(keyspace.user)) return { topic: 'person', name: idIn(keyspace.user) }
  if (idIn(keyspace.config.apiKeys)) return { topic: 'api-key' }
  const performance = (eventId: string) => {
    const { name, start } =
      valuesOf(change, keyspace.event)[0] ?? state.inventories.get(eventId)?.event?.value ?? {}
    return { name, start }
  }
  const edited = idIn(keyspace.event, keyspace.area, keyspace.ticketType)
  if (edited) return { topic: 'event', ...performance(edited) }
  const hallId = idIn(keyspace.hall, keyspace.plan)
  if (hallId) return { topic: 'hall', name: state.halls.get(hallId)?.value.name }
  const blocked = idIn(keyspace.claim)
  if (blocked && !idIn(keyspace.lost)) return { topic: 'places', ...performance(blocked) }
  return { topic: idIn(keyspace.venue, ...Object.values(keyspace.config)) ? 'setting' : 'other' }
}

/** The locks that stop the same money from moving twice. The safe is never locked, or no shift could start. */
function locksOf(change: JournalledChange, { drawers }: ReplicaState): string[] {
  const shifts = [...valuesOf(change, closing), ...valuesOf(change, drawer)].flatMap(
    ({ shift }) => shift ?? [],
  )
  const trays = shifts
    .filter(shift => shift.drawer > 0 && isSameShift(shift, drawers.get(drawerKey(shift.drawer))?.shift))
    .map(shift => drawerKey(shift.drawer))
  const codes = change.writes.map(({ key }) => key).filter(key => gift.parts(key) ?? voucher.parts(key))
  return [...new Set([...trays, ...codes, ...valuesOf(change, settlement).map(() => settlement.prefix())])]
}
