import { originOf } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import { isThirdParty, thirdPartyOf } from '#shared/orders/payment-methods'
import { ordersText } from '../../../ui/text/later'

/** Explains the *Agency* method. @param restMinor what the venue pays out itself, once that method is chosen */
export function agencyWarning(order: Order, restMinor: number): string | undefined {
  const agency = thirdPartyOf(order) && originOf(order).agency
  if (!agency) return undefined
  const isShared =
    restMinor > 0 || order.payments.some(paid => paid.status === 'captured' && !isThirdParty(paid))
  return isShared
    ? ordersText.partlyByAgency(agency, restMinor, order.currency)
    : ordersText.soldByAgency(agency)
}
