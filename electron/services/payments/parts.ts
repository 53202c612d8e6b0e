import { v5 } from 'uuid'
import { windowSeller } from '#shared/audience/seller'
import { id } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { shopSeller } from '#shared/shop/seller'
import { unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type ReplicaState, restoreEpochIn } from '../../data/replica'
import type { TerminalParts } from '../../terminal/uses'
import type { Customers } from '../customers'
import { readOrders } from '../orders'
import type { Approved, SellingService } from '../selling'
import type { StripeAccount } from '../stripe'

export interface PaymentParts extends TerminalParts {
  stripe: StripeAccount
  customers: Pick<Customers, 'setConsent' | 'forGuest' | 'knownAt'>
  /** The terminal that records the steps. It is the unattended one where there is one, so that no cashier has to wait. */
  steps(): Promise<SellingService>
  /** Runs the work for one PaymentIntent or one order after any earlier work for it on this till. */
  inTurn<T>(key: string, work: () => Promise<T>): Promise<T>
  /** Whether `inTurn` has unfinished work for this key. */
  isInTurn(key: string): boolean
}

/** The customer, who pays without a cashier. */
export function customerOf({ seller }: Order): Approved {
  const username = seller === shopSeller ? shopSeller : windowSeller
  return { username, name: username, approvedBy: undefined }
}

export async function readRequest({ connection }: PaymentParts, orderId: string) {
  const kv = await connection.get(keyspace.paymentRequest.key(orderId))
  return kv && { request: keyspace.paymentRequest.read(kv), isUnchanged: unchanged(kv.key, kv.modRevision) }
}

/** The till itself, which records what Stripe reports. */
export const automatic = ({ terminalId }: PaymentParts): Approved => ({
  username: terminalId,
  name: terminalId,
  approvedBy: undefined,
})

/** Every till derives the same id from the same cause, so a step or an email happens only once. */
export const idFor = (...cause: (string | number)[]): string => v5(cause.join(' '), v5.URL)

/** The order that Stripe's metadata names, if the venue has it. */
export const findOrder = async (
  { connection }: PaymentParts,
  orderId: string | undefined,
): Promise<Order | undefined> =>
  orderId && id.safeParse(orderId).success ? (await readOrders(connection, [orderId]))[0]?.order : undefined

/** After a restore, orders may be missing or outdated until the tills' journals have been replayed. */
export function isRecovering({ state, epoch }: { state: ReplicaState; epoch: string }): boolean {
  const restoreEpoch = restoreEpochIn(state)
  return restoreEpoch !== undefined && (restoreEpoch.round !== undefined || restoreEpoch.clusterId !== epoch)
}

export function createTurns(): Pick<PaymentParts, 'inTurn' | 'isInTurn'> {
  const last = new Map<string, Promise<unknown>>()
  return {
    inTurn(key, work) {
      const result = (last.get(key) ?? Promise.resolve()).then(work, work)
      last.set(key, result)
      return result.finally(() => last.get(key) === result && last.delete(key))
    },
    isInTurn: key => last.has(key),
  }
}
