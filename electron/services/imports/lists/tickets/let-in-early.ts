import { newId } from '#shared/base/ids'
import { insideSince, noOrder, type Passage, passagesThatCount, withPassages } from '#shared/door/entry'
import { placeId } from '#shared/door/listed-order'
import { isOfParty, oldCodesIn, tillElsewhere } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import { allUnder } from '../../../../cluster/all-under'
import type { Compare, KeyValue, Op } from '../../../../cluster/model'
import { absent, put, unchanged } from '../../../../cluster/txn'
import { keyspace } from '../../../../keyspace'
import { dayAt } from '../../../../terminal/house-day'
import { strayCodeId } from '../../../orders'
import { once } from '../once'
import type { Parts } from '../shelf'

const { entry } = keyspace
const dayMs = 86_400_000

/** A party with one barcode came in on it one by one. Each guest gets one of the entries `keys`, as far as they go. */
function sharedOut(passages: readonly Passage[], keys: readonly string[]): Map<string, Passage[]> {
  const shared = new Map<string, Passage[]>()
  for (const { despite: _, ...passage } of passages) {
    const fits = (key: string) => Boolean(insideSince(shared.get(key) ?? [])) === (passage.way === 'out')
    const key = keys.find(fits) ?? keys[0] ?? ''
    shared.set(key, [...(shared.get(key) ?? []), { ...passage, scanId: newId() }])
  }
  return shared
}

/** A door may have let a barcode in anyway before its list came. The returned function moves that entry to the order's ticket. */
export function earlyEntries({ connection, replica, clock }: Parts) {
  /** By day and code. A door for all performances records them under any one. */
  const strays = once(async () => {
    const found = new Map<string, KeyValue>()
    for (const { eventId, start } of [...replica.state.houses.values()].flatMap(
      own => own.event?.value ?? [],
    )) {
      if (Math.abs(Date.parse(start) - clock.now()) > 2 * dayMs) continue
      const day = dayAt(replica.state, Date.parse(start))
      for (const kv of await allUnder(connection, entry.prefix(eventId, day, noOrder)))
        found.set(`${day} ${entry.parts(kv.key)?.[3]}`, kv)
    }
    return found
  })

  /** @param written the keys of entries that the same transaction writes */
  return async function moveTo(order: Order, written: readonly string[]) {
    const [ops, guards]: [Op[], Compare[]] = [[], []]
    const all = await strays()
    const { tickets = [] } = order.elsewhere ?? {}
    for (const old of order.status === 'sold' && all.size > 0 ? tickets : []) {
      const start = replica.state.houses.get(old.eventId)?.event?.value.start
      if (!old.code || old.isCancelled || !start) continue
      const day = dayAt(replica.state, Date.parse(start))
      const name = oldCodesIn(old.code)
        .map(code => `${day} ${strayCodeId(code)}`)
        .find(own => all.has(own))
      const kv = all.get(name ?? '')
      if (!name || !kv) continue
      const party = [old, ...tickets.filter(own => !own.isCancelled && isOfParty(own, old))]
      const keys: string[] = []
      for (const key of party.map(own => entry.key(old.eventId, day, order.orderId, placeId(own))))
        if (!written.includes(key) && !(await connection.get(key))) keys.push(key)
      all.delete(name)
      const stray = entry.edit(kv)
      const passages = passagesThatCount(stray.passages)
      if (passages.length === 0 || keys.length === 0) continue
      const takenBack = passages.map(({ scanId, way, at }) => ({
        scanId: newId(),
        way,
        at,
        terminalId: tillElsewhere,
        how: 'import',
        takesBack: scanId,
      }))
      ops.push(put(kv.key, entry.encode({ ...stray, passages: withPassages(stray.passages, takenBack) })))
      guards.push(unchanged(kv.key, kv.modRevision))
      for (const [key, own] of sharedOut(passages, keys)) {
        ops.push(put(key, entry.encode({ passages: own })))
        guards.push(absent(key))
      }
    }
    return { ops, guards }
  }
}
