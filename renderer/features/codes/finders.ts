import { terminal } from '../../transport'
import type { Finder } from '../../ui/finder'
import { orderPath } from '../../ui/paths'
import { formatMoney } from '../../ui/text'

/** The gift card with this whole code. It opens the order that sold it. */
export const giftCard: Finder['find'] = async (text, signal) => {
  // A code that is not found has cost a read of all codes, and most searches are names.
  if (!/[\d-]/.test(text)) return []
  const { code, balanceMinor, currency, orderId } = await terminal.codes.gift({ code: text }, { signal })
  const path = orderId ? orderPath(orderId) : '/counter'
  return [{ id: code, title: code, aside: formatMoney(balanceMinor, currency), path }]
}
