import type { Order } from '#shared/orders/order'
import { type CollectionEnvelope, keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { editRecord, type RecordChange } from '../../terminal/edit-record'
import { isPaidUnattended } from '../../terminal/hosted'
import { handOut } from '../audience'
import { type CollectionDependencies, ticketsHash } from './status'

export const editEnvelope = (
  parts: CollectionDependencies,
  by: Actor,
  { orderId, number }: Order,
  change: (
    now: CollectionEnvelope,
  ) => RecordChange<CollectionEnvelope> | Promise<RecordChange<CollectionEnvelope>>,
): Promise<CollectionEnvelope> =>
  editRecord(parts, { kind: keyspace.envelope, key: keyspace.envelope.key(orderId), by, what: number }, now =>
    change(now ?? { orderId }),
  )

/** Sets fields that need no audit record. */
export const noteOnEnvelope = (
  parts: CollectionDependencies,
  by: Actor,
  order: Order,
  fields: Partial<CollectionEnvelope>,
) => editEnvelope(parts, by, order, now => ({ value: { ...now, ...fields }, unrecorded: true }))

/** Once an order's tickets are printed, the kiosk will not print them again and its shop cannot refund it. */
export async function closeToOutsiders(
  parts: CollectionDependencies,
  by: Actor,
  order: Order,
): Promise<void> {
  if (isPaidUnattended(parts.replica.state, order)) await handOut(parts, by, order)
}

/** Batch printing and handover use the same job id, so that a till prints the same tickets only once. */
export const jobIdOf = (parts: CollectionDependencies, order: Order): string =>
  `${order.orderId}.envelope.${ticketsHash(parts, order)}`
