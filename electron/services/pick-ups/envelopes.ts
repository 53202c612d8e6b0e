import type { Order } from '#shared/orders/order'
import { type Envelope, keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { type Change, editRecord } from '../../terminal/edit-record'
import { isPaidUnattended } from '../../terminal/hosted'
import { handOut } from '../audience'
import { type Parts, ticketsHash } from './status'

export const editEnvelope = (
  parts: Parts,
  by: Actor,
  { orderId, number }: Order,
  change: (now: Envelope) => Change<Envelope> | Promise<Change<Envelope>>,
): Promise<Envelope> =>
  editRecord(parts, { kind: keyspace.envelope, key: keyspace.envelope.key(orderId), by, what: number }, now =>
    change(now ?? { orderId }),
  )

/** Sets fields that need no audit record. */
export const noteOnEnvelope = (parts: Parts, by: Actor, order: Order, fields: Partial<Envelope>) =>
  editEnvelope(parts, by, order, now => ({ value: { ...now, ...fields }, unrecorded: true }))

/** Once its tickets are on paper, the kiosk does not print an order, and its shop cannot take it back. */
export async function closeToOutsiders(parts: Parts, by: Actor, order: Order): Promise<void> {
  if (isPaidUnattended(parts.replica.state, order)) await handOut(parts, by, order)
}

/** A batch and a hand-out share this id, so that a till prints the same tickets once. */
export const jobIdOf = (parts: Parts, order: Order): string =>
  `${order.orderId}.envelope.${ticketsHash(parts, order)}`
