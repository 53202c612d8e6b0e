import type { OrderView } from '#shared/orders/find-orders'
import type { Refund } from '#shared/orders/order'

/** The tickets to rebook on another date. Tickets with a refund due take priority over those already refunded to a gift card. */
export function lossToRebook<
  Loss extends Pick<NonNullable<OrderView['losses']>[number], 'lostIn' | 'mayRebook'>,
>(
  refunds: readonly Pick<Refund, 'operationId' | 'status'>[],
  losses: readonly Loss[] = [],
): Loss | undefined {
  const open = losses.filter(({ mayRebook }) => mayRebook)
  const isDue = ({ lostIn }: Loss) =>
    refunds.some(refund => refund.operationId === lostIn && refund.status === 'due')
  return open.find(isDue) ?? open[0]
}
