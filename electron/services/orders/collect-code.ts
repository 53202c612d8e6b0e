import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import { textOf } from '#shared/codes/ticket-code'
import type { Order } from '#shared/orders/order'
import { absent, put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'

const setting = keyspace.config.collectSecret

/** Eight letters and digits: long enough to be unguessable, and short enough to type. */
const endBytes = 5

/** Creates the venue's secret for collection codes if it does not exist. @throws ClusterFailure */
export async function ensureCollectSecret({ connection, replica }: Uses<'connection' | 'replica'>) {
  if (settingOf(replica.state, 'collectSecret')) return
  const value = setting.encode({ collectSecret: randomBytes(32).toString('base64url') })
  const { revision } = await connection.txn({
    compare: [absent(setting.key())],
    success: [put(setting.key(), value)],
  })
  await replica.reached(revision)
}

/**
 * The code for collecting an order at the kiosk, such as `T03-000123-K7QXM2AB`. The suffix is derived from the order id
 * and the venue's secret, so it cannot be worked out from the order alone.
 */
export function collectCode({ replica }: Uses<'replica'>, { number, orderId }: Order): string {
  const { collectSecret } = found(settingOf(replica.state, 'collectSecret'), 'record', setting.key())
  const digest = createHmac('sha256', collectSecret).update(orderId).digest()
  return `${number}-${textOf(digest.subarray(0, endBytes))}`
}

const signatureBytes = 16

/** The order's id with a 128-bit signature. Whoever has it can see the order and its tickets in the online shop. */
export function orderToken({ replica }: Uses<'replica'>, orderId: string): string {
  const { collectSecret } = found(settingOf(replica.state, 'collectSecret'), 'record', setting.key())
  const digest = createHmac('sha256', collectSecret).update(`order page ${orderId}`).digest()
  return `${orderId}~${digest.subarray(0, signatureBytes).toString('hex')}`
}

/** @returns undefined unless the signature is right */
export function orderIdOfToken(sources: Uses<'replica'>, token: string): string | undefined {
  const [orderId = ''] = token.split('~')
  const [given, right] = [Buffer.from(token), Buffer.from(orderToken(sources, orderId))]
  return given.length === right.length && timingSafeEqual(given, right) ? orderId : undefined
}
