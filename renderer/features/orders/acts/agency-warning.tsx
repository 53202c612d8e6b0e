import { withAgencyMinor } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import { Callout } from '../../../ui/banner'
import { ordersText } from '../../../ui/text/later'

/** Stands in each form that gives money back, if an agency took that money. */
export function AgencyWarning({ order }: { order: Order }) {
  const agency = withAgencyMinor(order) > 0 && order.elsewhere?.agency
  return agency ? <Callout tone="warn" title={ordersText.soldByAgency(agency)} /> : null
}
