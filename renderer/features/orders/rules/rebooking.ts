import type { OrderView } from '#shared/orders/find-orders'
import type { Refund } from '#shared/orders/order'

/** The tickets that another date replaces: those whose money is due, before any whose money is on a gift card by now. */
export function lossToRebook<
  Loss extends Pick<NonNullable<OrderView['losses']>[number], 'lostIn' | 'mayRebook'>,
>(
  refunds: readonly Pick<Refund, 'operationId' | 'status'>[],
  losses: readonly Loss[] = [],
): Loss | undefined {
  const open = losses.filter(({ mayRebook }) => mayRebook)
  const isDue = ({ lostIn }: Loss) => refunds.some(refund => refund.operationId === lostIn && refund.status === 'due')
  return open.find(isDue) ?? open[0]
}
