import type { PaymentMethod } from '#shared/orders/order'
import { drivesCards } from '../../../stores/card-terminal'
import { formatMoney, tenderText } from '../../../ui/text'

/** Instructions for returning an amount to the customer. */
export function moneyBackText(method: PaymentMethod, amountMinor: number, currency: string): string {
  const sum = formatMoney(amountMinor, currency)
  if (method === 'gift') return tenderText.toGiftCard(sum)
  return method === 'card' && drivesCards()
    ? tenderText.toDrivenCard(sum)
    : tenderText.giveBack(sum, tenderText.method[method])
}
