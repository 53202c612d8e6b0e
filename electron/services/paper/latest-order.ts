import type { Order } from '#shared/orders/order'

/** An order is considered fresh for this long, so that a ready printer never waits for the cluster. */
export const currentForMs = 1_000

/**
 * Tracks an order while its job is waiting, because its tickets may be undone, refunded or exchanged in the meantime. If
 * the order cannot be read, its last known state is used. A customer who has paid therefore gets their tickets even if
 * the cluster is unreachable.
 */
export function latestOf(order: Order, read: () => Promise<Order>, onFailure: (error: unknown) => void) {
  let known = order
  let currentUntil = performance.now() + currentForMs
  let reading: Promise<void> | undefined
  const refresh = async () => {
    currentUntil = Number.POSITIVE_INFINITY
    known = await read()
    currentUntil = performance.now() + currentForMs
  }
  return async (): Promise<Order> => {
    if (performance.now() >= currentUntil) reading = refresh().catch(onFailure)
    await reading
    return known
  }
}
