import { whyOver } from '#shared/codes/gift-end'
import { terminal } from '../../transport'
import type { Finder } from '../../ui/finder'
import { orderPath } from '../../ui/paths'
import { formatMoney, refusalText } from '../../ui/text'

/** The gift card with this whole code. It opens the order that sold it. */
export const giftCard: Finder['find'] = async (text, signal) => {
  // A code that is not found has cost a read of all codes, and most searches are names.
  if (!/[\d-]/.test(text)) return []
  const gift = await terminal.codes.gift({ code: text }, { signal })
  const { code, balanceMinor, currency, orderId } = gift
  const reason = whyOver(gift, Date.now())
  const title = reason ? refusalText.GIFT_TOO_LOW({ ...gift, reason }).what : code
  const path = orderId ? orderPath(orderId) : '/counter'
  return [{ id: code, title, aside: formatMoney(balanceMinor, currency), path }]
}
