import { whyOver } from '#shared/codes/gift-end'
import { terminal } from '../../transport'
import { venueNow } from '../../ui/dates'
import type { Finder } from '../../ui/finder'
import { orderPath } from '../../ui/paths'
import { formatMoney, refusalText } from '../../ui/text'

/** Finds a gift card by its full code. The result opens the order that the card was sold in. */
export const giftCard: Finder['find'] = async (text, signal) => {
  // Most searches are for names. Skip those, because looking up an unknown code requires reading every code.
  if (!/[\d-]/.test(text)) return []
  const gift = await terminal.codes.gift({ code: text }, { signal })
  const { code, balanceMinor, currency, orderId } = gift
  const reason = whyOver(gift, venueNow())
  const title = reason ? refusalText.GIFT_TOO_LOW({ ...gift, reason }).what : code
  const path = orderId ? orderPath(orderId) : '/counter'
  return [{ id: code, title, aside: formatMoney(balanceMinor, currency), path }]
}
