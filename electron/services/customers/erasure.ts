import { validate as isGenerated } from 'uuid'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { noName, usualRetention } from '#shared/customers/profile'
import type { Erasure } from '#shared/customers/records-contract'
import { coded } from '#shared/languages/coded'
import type { Order } from '#shared/orders/order'
import type { Compare, Connection, Op } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { editTries, found } from '../../terminal/edit-record'
import { readDateSources, surelyPassedMs } from '../../terminal/trusted-date'
import { addressKey, registrationEnded } from './addresses'
import { type Dossier, dossierOf, erasureOf, exportOf } from './dossier'
import { withDatesNow } from './history'
import { forgetAsHost } from './hosts'
import { isSameName, isSamePhone } from './likeness'
import { forgetInLostSales } from './lost-names'
import {
  erasedMark,
  futureTickets,
  isOpen,
  makeNameless,
  type RetentionCheck,
  withTypedNames,
} from './nameless'
import type { CustomerDependencies } from './options'
import { noPersonalKeys, removal } from './personal-keys'
import {
  asRead,
  changed,
  entryAbout,
  housematesOf,
  livingPerson,
  type PersonRecord,
  personOf,
  without,
} from './records'

/** A customer's rights to see their data and to have it deleted. */
export type Rights = Service<'customerRecords', 'exportOf' | 'erasureOf' | 'erase'>

export async function momentOf({
  connection,
  clock,
}: Pick<CustomerDependencies, 'connection' | 'clock'>): Promise<RetentionCheck> {
  const { retention } = keyspace.config
  const kv = await connection.get(retention.key())
  const passed = new Date(surelyPassedMs(await readDateSources(connection, clock))).toISOString()
  return { at: instantOf(clock), passed, retention: kv ? retention.read(kv) : usualRetention }
}

export function createRights(parts: CustomerDependencies): Rights {
  const { connection, auditLog, clock } = parts
  const dossier = async (username: string) => dossierOf(connection, await livingPerson(connection, username))
  return {
    async exportOf(by, { username }) {
      const all = await dossier(username)
      const entry = entryAbout(all.person.user.username, by, { action: 'customer-exported', detail: {} })
      await auditLog.administer({ compare: [], success: [], entry })
      return exportOf(all, instantOf(clock))
    },

    erasureOf: async ({ username }) => erasureOf(await dossier(username), await momentOf(parts)),

    async erase(by, { username, operationId }) {
      const moment = await momentOf(parts)
      let told: Erasure | undefined
      for (let tries = 0; tries < editTries; tries++) {
        const person = await personOf(connection, username)
        const isDone = person
          ? person.user.erasedAt !== undefined
          : await auditLog.wasAdministered(operationId)
        if (isDone) return told ?? nothingLeft(moment)
        const all = await dossierOf(connection, found(person, 'customer', username))
        const now = erasureOf(all, moment)
        if (now.open.length > 0) throw new Refusal('ORDERS_STILL_OPEN', { numbers: now.open })
        if (!told) await forgetTypedNames(connection, all, moment)
        told ??= now
        if (await eraseAsRead(parts, by, all, { ...moment, why: 'asked', operationId })) return told
      }
      throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.customer() })
    },
  }
}

function nothingLeft({ at }: RetentionCheck): Erasure {
  return { at, fields: [], others: {}, orders: [], invoices: [], open: [], futureTickets: 0 }
}

/**
 * An order with the customer's name or phone number but no link to their record could be theirs or a namesake's. A
 * different number therefore overrides a name match. An order that is open or has upcoming tickets keeps both the name
 * and the number.
 */
async function forgetTypedNames(connection: Connection, { records }: Dossier, moment: RetentionCheck) {
  const phones = records.flatMap(({ user }) => user.phone || [])
  const isTheirs = ({ customerName, customerPhone, invoice }: Partial<Order>) =>
    customerPhone && phones.length > 0
      ? phones.some(phone => isSamePhone(phone, customerPhone))
      : records.some(({ user }) => isSameName(user.name, customerName ?? invoice?.buyer.name))
  const isOver = (order: Order) => !isOpen(order) && futureTickets(order, moment.at) === 0
  for await (const record of withTypedNames(connection))
    if (isTheirs(record.order) && (await withDatesNow(connection, [record.order])).every(isOver))
      await makeNameless(connection, record, moment)
  await forgetAsHost(
    connection,
    records.map(({ user }) => user.name),
  )
  await forgetInLostSales(
    connection,
    moment,
    lost => lost.buyer === undefined && isTheirs(lost.order ?? lost),
  )
}

/**
 * Erases a customer, unless any of their data has changed since it was read. The record is erased last, so that an
 * interrupted erasure can be retried.
 * @returns whether it succeeded; if not, the caller rereads the dossier
 */
export async function eraseAsRead(
  { connection, auditLog }: CustomerDependencies,
  by: Actor,
  { person, records, usernames, orders, others }: Dossier,
  moment: RetentionCheck & { why: 'asked' | 'no-visit'; operationId?: string },
): Promise<boolean> {
  // A non-generated username may be derived from the person's name, so move the orders to a generated one.
  const heir = usernames.find(isGenerated) ?? newId()
  if (orders.length > 0 && !usernames.includes(heir)) {
    await addHeir(connection, person, heir)
    return false
  }
  const kept = (username = heir) => (isGenerated(username) ? username : heir)
  for (const record of orders)
    if (!(await makeNameless(connection, record, moment, kept(record.order.buyer)))) return false
  await forgetInLostSales(connection, moment, ({ buyer = '' }) => usernames.includes(buyer))
  for (let from = 0; from < others.length; from += keysAtOnce) {
    const some = others.slice(from, from + keysAtOnce)
    if (!(await connection.txn({ compare: some.map(asRead), success: some.flatMap(removal) })).succeeded)
      return false
  }

  const household = await housematesOf(connection, records)
  const { at: erasedAt, why, operationId } = moment
  const actor = usernames.includes(by.username) ? kept(by.username) : by.username
  const { succeeded } = await auditLog.administer({
    operationId,
    compare: [
      ...[...records, ...household].map(({ kv }) => asRead(kv)),
      ...usernames.map(username => noNewOrder(username, records, orders)),
      ...noPersonalKeys(usernames),
    ],
    success: [
      ...usernames.filter(username => !isGenerated(username)).map(one => remove(keyspace.user.key(one))),
      ...[...new Set(usernames.map(kept))].map(username => erasedRecord(username, erasedAt)),
      ...(await addressesFreed(connection, records)),
      ...household.map(one => changed(one, { household: without(one.user.household, usernames) })),
      erasedMark(erasedAt),
    ],
    entry: entryAbout(heir, { username: actor }, { action: 'customer-erased', detail: { why } }),
  })
  // etcd retains the names of keys deleted in its latest revision, and one of them contains the email address.
  if (succeeded) await connection.txn({ compare: [], success: [erasedMark(erasedAt)] })
  return succeeded
}

const keysAtOnce = 50

/** The heir stays a duplicate until the erasure completes, so a retry finds it along with the orders already moved to it. */
async function addHeir(connection: Connection, person: PersonRecord, heir: string) {
  const { username: mergedInto, doubles = [] } = person.user
  const double = { username: heir, name: noName, role: 'customer', state: 'disabled', mergedInto } as const
  await connection.txn({
    compare: [asRead(person.kv)],
    success: [
      put(keyspace.user.key(heir), keyspace.user.encode(double)),
      changed(person, { doubles: [...doubles, heir] }),
    ],
  })
}

/** A comparison that fails if this buyer has any order other than those that were read. */
function noNewOrder(username: string, records: Dossier['records'], orders: Dossier['orders']): Compare {
  const key = keyspace.purchase.prefix(username)
  const newest = [...records, ...orders].reduce((most, { kv }) => Math.max(most, kv.modRevision), 0)
  return { key, rangeEnd: prefixEnd(key), target: 'create', is: '<', revision: newest + 1 }
}

export const erasedRecord = (username: string, erasedAt: string): Op =>
  put(
    keyspace.user.key(username),
    keyspace.user.encode({ username, name: noName, role: 'customer', state: 'disabled', erasedAt }),
  )

export async function addressesFreed(connection: Connection, records: Dossier['records']): Promise<Op[]> {
  const freed = records.flatMap(({ user }) => registrationEnded(user))
  for (const { user } of records) {
    const kv = user.email === undefined ? undefined : await connection.get(addressKey(user.email))
    if (kv && keyspace.email.read(kv).username === user.username) freed.push(remove(kv.key))
  }
  return freed
}
