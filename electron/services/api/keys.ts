import { hash, randomBytes } from 'node:crypto'
import { type ApiKey, actorOf, apiKeysAtMost, isLimited } from '#shared/api/api-keys'
import type { Unfinished } from '#shared/api/keys-contract'
import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Input, ProcedureName, Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import type { Order } from '#shared/orders/order'
import { dueFromShops } from '#shared/orders/shop-money'
import { sum } from '#shared/orders/worth'
import type { Connection } from '../../cluster/etcd/model'
import { formatVersions, keyspace } from '../../data/keyspace'
import { locksIn, type ReplicaState, settingOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { editRecord, found } from '../../terminal/edit-record'
import { reachesNow } from '../../terminal/format-version'
import type { Uses } from '../../terminal/uses'
import { allOrders, orderKey } from '../orders'
import type { Approved, SellingService } from '../selling'
import type { SettingsService } from '../settings'
import { followReservations } from './reservations'

export type ApiKeys = Service<'apiKeys', ProcedureName<'apiKeys'>, Omit<Approved, 'approvedBy'>>

/** A secret has 256 random bits, so a fast hash is enough. */
const hashOf = (secret: string) => hash('sha256', secret, 'base64url')
const keysIn = (state: ReplicaState) => settingOf(state, 'apiKeys')?.keys ?? []

export const keyWithSecret = (state: ReplicaState, secret: string): ApiKey | undefined => {
  const wanted = hashOf(secret)
  return keysIn(state).find(({ secretHash }) => secretHash === wanted)
}

export const isRevoked = (state: ReplicaState, { keyId }: ApiKey): boolean =>
  !keysIn(state).some(key => key.keyId === keyId)

/** API clients have no supervisor, so the selling service refuses anything that needs approval. */
export const unapproved = (key: ApiKey): Approved => ({ ...actorOf(key), approvedBy: undefined })

/** The baskets that an API key holds, across all tills. */
export const basketsOf = (state: ReplicaState, key: ApiKey) =>
  [...state.baskets.values()]
    .map(({ value }) => value)
    .filter(({ seller }) => seller === actorOf(key).username)

const kind = keyspace.config.apiKeys
const record = { kind, key: kind.key(), what: kind.key() }

/** @throws Refusal `EDITED_MEANWHILE` (with the name) if another key has that name; `LIMIT_EXCEEDED`; `HOUSE_NOT_RAISED` */
export async function makeApiKey(
  options: Uses<'connection' | 'auditLog' | 'clock'>,
  by: { username: string },
  request: Input<'apiKeys', 'create'>,
  onWritten = async (_revision: number) => {},
) {
  // A key with an unknown task would stop an older till from revoking any key. An older till would also ignore a share
  // limit.
  if (
    (request.task === 'door' || isLimited(request)) &&
    !(await reachesNow(options.connection, formatVersions.changes))
  )
    throw new Refusal('HOUSE_NOT_RAISED', {})
  const secret = `tcd_${randomBytes(32).toString('base64url')}`
  const key = { ...request, madeAt: instantOf(options.clock), madeBy: by.username }
  await editRecord(options, { ...record, by }, now => {
    const others = (now?.keys ?? []).filter(({ keyId }) => keyId !== key.keyId)
    if (others.some(({ name }) => name === key.name))
      throw new Refusal('EDITED_MEANWHILE', { what: key.name })
    if (others.length >= apiKeysAtMost)
      throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.apiKeys(), limit: apiKeysAtMost })
    return {
      value: { ...now, keys: [...others, { ...key, secretHash: hashOf(secret) }] },
      action: 'api-key-made',
      detail: { name: key.name, task: key.task },
      onWritten,
    }
  })
  return { key, secret }
}

interface ApiKeysOptions extends Uses<'connection' | 'replica' | 'auditLog' | 'clock'> {
  selling: SellingService
  settings: SettingsService
}

const counted = (name: string, orders: Order[]) => ({
  name,
  orders: orders.length,
  places: orders.flatMap(({ lines }) => lines).length,
})

/** Ignores the refusal when a hold or reservation has ended in the meantime. */
function unlessRefused(error: unknown): undefined {
  if (!isRefusal(error)) throw error
}

export function createApiKeys(options: ApiKeysOptions): ApiKeys {
  const { connection, replica, selling, settings } = options
  const reservations = followReservations(options)
  const onWritten = (revision: number) => replica.reached(revision)

  return {
    async list() {
      const kv = await connection.get(record.key)
      return {
        keys: kv ? kind.read(kv).keys.map(({ secretHash: _hash, ...key }) => key) : [],
        unpaid: [...(await reservations())].map(([name, orders]) => counted(name, orders)),
      }
    },

    async create(by, request) {
      if (isLimited(request)) await settings.raiseFor(by, 'changes')
      return makeApiKey(options, by, request, onWritten)
    },

    async setShare(by, { keyId, sharePercent }) {
      if (!(await settings.raiseFor(by, 'changes'))) throw new Refusal('HOUSE_NOT_RAISED', {})
      await editRecord(options, { ...record, by }, now => {
        const keys = (now?.keys ?? []).map(key => (key.keyId === keyId ? { ...key, sharePercent } : key))
        const { name } = found(
          keys.find(key => key.keyId === keyId),
          'record',
          keyId,
        )
        return {
          value: { ...now, keys },
          action: 'api-key-share-set',
          detail: { name, sharePercent },
          onWritten,
        }
      })
    },

    async releaseUnpaid(by, { name }) {
      const released: Order[] = []
      for (const { orderId } of (await reservations()).get(name) ?? []) {
        // Skip a locked reservation, because it might have been paid. Passing no approval also protects a reservation
        // that has just received a deposit.
        if (locksIn(replica.state).has(orderKey(orderId))) continue
        const order = await selling
          .releaseReservation(
            { ...by, approvedBy: undefined },
            { orderId, operationId: newId(), why: 'let-go' },
          )
          .catch(unlessRefused)
        if (order) released.push(order)
      }
      await onWritten((await options.auditLog.latest()).modRevision)
      return counted(name, released)
    },

    async unfinished({ keyId }) {
      const key = keysIn(replica.state).find(one => one.keyId === keyId)
      if (!key) return { heldPlaces: 0, owed: [] }
      const owed = await owedBy(connection, key)
      return { heldPlaces: basketsOf(replica.state, key).flatMap(({ lines }) => lines).length, owed }
    },

    async revoke(by, { keyId }) {
      let revoked: ApiKey | undefined
      await editRecord(options, { ...record, by }, now => {
        revoked = now?.keys.find(key => key.keyId === keyId)
        if (!now || !revoked) return { value: now }
        const keys = now.keys.filter(key => key !== revoked)
        return {
          value: { ...now, keys },
          action: 'api-key-revoked',
          detail: { name: revoked.name },
          onWritten,
        }
      })
      // A hold created after this check sees that the key is revoked, and releases itself.
      for (const { terminalId, basketId } of revoked ? basketsOf(replica.state, revoked) : [])
        await selling.baskets.free(by, { terminalId, basketId }).catch(unlessRefused)
    },
  }
}

/** The refunds that a key's shop has yet to pay. They are not indexed, so all orders are scanned. */
async function owedBy(connection: Connection, { name }: ApiKey): Promise<Unfinished['owed']> {
  const amounts = new Map<string, number[]>()
  for await (const { order } of allOrders(connection, { where: kv => kv.value.includes('"due"') }))
    for (const { shop, refund } of dueFromShops(order))
      if (shop === name)
        amounts.set(order.currency, [...(amounts.get(order.currency) ?? []), refund.amountMinor])
  return [...amounts].map(([currency, all]) => ({ currency, refunds: all.length, amountMinor: sum(all) }))
}
