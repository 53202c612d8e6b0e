import { isRefusal, Refusal } from '#shared/contract/refusals'
import { discreet as asAtKiosk } from '../audience'

/** What a visitor is told about a failure. They learn nothing about other customers, staff or the venue's Stripe account. */
export function discreet(error: unknown): unknown {
  if (isRefusal(error, 'STRIPE_FAILED')) return new Refusal('SHOP_CLOSED', {}, { cause: error })
  if (isRefusal(error, 'WINDOW_CANNOT')) return new Refusal('TOO_MANY_TRIES', { retryAfterMs: 1_000 })
  if (isRefusal(error, 'SOLD_OUT'))
    return new Refusal('SOLD_OUT', { areaName: error.data.areaName, left: error.data.left })
  if (isRefusal(error, 'VOUCHER_UNUSABLE') || isRefusal(error, 'GIFT_TOO_LOW'))
    return new Refusal('CODE_NOT_ACCEPTED', { index: 0 })
  if (isRefusal(error, 'BASKET_CHANGED') || isRefusal(error, 'ORDER_ABANDONED'))
    return new Refusal('HOLD_EXPIRED', { stillFree: [], gone: [] })
  return asAtKiosk(error)
}
