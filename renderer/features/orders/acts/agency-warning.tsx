import { withAgencyMinor } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import { Callout } from '../../../ui/banner'
import { ordersText } from '../../../ui/text/later'

/** A warning shown in every refund form if an agency took the payment. */
export function AgencyWarning({ order }: { order: Order }) {
  const agency = withAgencyMinor(order) > 0 && order.elsewhere?.agency
  return agency ? <Callout tone="warn" title={ordersText.soldByAgency(agency)} /> : null
}
