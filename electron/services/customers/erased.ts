import type { Order } from '#shared/orders/order'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { readKeys } from '../../cluster/etcd/read-keys'
import { keyspace } from '../../data/keyspace'
import type { PersistedValue } from '../../terminal/kept'
import type { Uses } from '../../terminal/uses'
import { orderKey, readOrders } from '../orders'
import { addressesFreed, erasedRecord, momentOf } from './erasure'
import { makeNameless, nameless, type RetentionCheck } from './nameless'
import { personalKeys, removal } from './personal-keys'
import { asRead, changed, recordOf, recordsOf, withDoubles, without } from './records'

/** The people and orders whose names must be removed from a till's local files. */
export interface Erased {
  moment: RetentionCheck
  usernames: Set<string>
  orderIds: Set<string>
}

export const isNamed = ({ customerName, customerPhone, note, invoice }: Order): boolean =>
  (customerName ?? customerPhone ?? note ?? invoice) !== undefined

/** Which of these people and orders are marked as erased in the cluster. */
export async function erasedAmong(
  parts: Uses<'connection' | 'clock'>,
  among: Omit<Erased, 'moment'>,
): Promise<Erased> {
  async function erased(ids: Set<string>, keyOf: (id: string) => string) {
    const found = await readKeys(parts.connection, [...ids].map(keyOf))
    return new Set([...ids].filter(id => found.get(keyOf(id))?.value.includes('"erasedAt":')))
  }
  return {
    moment: await momentOf(parts),
    usernames: await erased(among.usernames, username => keyspace.user.key(username)),
    orderIds: await erased(among.orderIds, orderKey),
  }
}

/** An earlier state of an order, without the data that has since been erased. A note added after the erasure is kept. */
export function withoutErasedNames(order: Order, { moment, usernames, orderIds }: Erased): Order {
  if (!orderIds.has(order.orderId) && !usernames.has(order.buyer ?? '')) return order
  const without = nameless(order, moment)
  return order.erasedAt === undefined ? without : { ...order, invoice: without.invoice }
}

/**
 * Erases records that are merged into an erased person, which happens when the merge or the erasure is recovered late.
 * @returns their usernames, for `finishErasures`
 */
export async function eraseDoubles(
  connection: Connection,
  erased: ReadonlyMap<string, unknown>,
  { at }: RetentionCheck,
): Promise<string[]> {
  const all: string[] = []
  if (erased.size === 0) return all
  for await (const { kvs } of connection.pages(keyspace.user.prefix()))
    for (const { value } of kvs) {
      const decoded = value.includes('"mergedInto":') ? keyspace.user.decode(value) : undefined
      const { username = '', mergedInto = '' } = decoded?.ok ? decoded.value : {}
      if (!erased.has(mergedInto)) continue
      const [person, double] = [await recordOf(connection, mergedInto), await recordOf(connection, username)]
      // Someone else may have taken the username.
      if (!double || (person && !person.user.erasedAt)) continue
      const records = await withDoubles(connection, double)
      const usernames = records.map(({ user }) => user.username)
      const neighbours = new Set(records.flatMap(({ user }) => without(user.household, usernames) ?? []))
      const household = await recordsOf(connection, [...neighbours])
      const success = [
        ...usernames.map(one => erasedRecord(one, at)),
        ...(await addressesFreed(connection, records)),
        ...household.map(one => changed(one, { household: without(one.user.household, usernames) })),
      ]
      await connection.txn({ compare: [], success })
      all.push(...usernames)
    }
  return all
}

/** Erases data added since the restore, which an erasure that is recovered late would otherwise miss. */
export async function finishErasures(connection: Connection, { moment, usernames, orderIds }: Erased) {
  const { purchase, email } = keyspace
  const all = new Set(orderIds)
  for (const username of usernames)
    for (const { key } of await allUnder(connection, purchase.prefix(username), { keysOnly: true }))
      all.add(purchase.parts(key)?.[2] ?? '')
  for (const record of await readOrders(connection, [...all]))
    if (record.order.erasedAt === undefined) await makeNameless(connection, record, moment)
  if (usernames.size === 0) return
  const addresses = (await allUnder(connection, email.prefix())).filter(({ value }) => {
    const owner = email.decode(value)
    return owner.ok && usernames.has(owner.value.username)
  })
  for (const kv of [...addresses, ...(await personalKeys(connection, [...usernames]))])
    await removeAsItIs(connection, kv)
}

/** An email that a till has changed since it was read has a different outbox entry, which must be removed with it. */
async function removeAsItIs(connection: Connection, kv: KeyValue): Promise<void> {
  if ((await connection.txn({ compare: [asRead(kv)], success: removal(kv) })).succeeded) return
  const now = await connection.get(kv.key)
  if (now) await removeAsItIs(connection, now)
}

/**
 * Calls `forget` after each erasure, including any made while the till was off.
 * @param done the revision of the last erasure already handled
 */
export function afterErasures(
  parts: Uses<'connection' | 'replica' | 'clock' | 'log'>,
  done: PersistedValue<number>,
  forget: (revision: number) => Promise<void>,
): BackgroundJob {
  const { connection, replica } = parts
  const key = keyspace.config.erased.key()
  let known = replica.state.settings.get(key)
  let working = Promise.resolve()
  const stopListening = replica.onChange(() => {
    if (known === replica.state.settings.get(key)) return
    known = replica.state.settings.get(key)
    // Debounce, because the daily sweep erases many people in a row.
    forgetting.soon(500)
  })
  const forgetting = backgroundJob(parts, {
    name: 'journal-erasure',
    does: 'remove erased customers from a journal',
    everyMs: Number.POSITIVE_INFINITY,
    againMs: 5_000,
    atOnce: true,
    async work(signal) {
      const mark = known ? await connection.get(key) : undefined
      if (!mark || mark.modRevision === (await done.read()) || signal.aborted) return
      working = forget(mark.modRevision).then(() => done.write(mark.modRevision))
      await working
    },
    async onClose() {
      stopListening()
      await working.catch(() => {})
    },
  })
  return forgetting
}
