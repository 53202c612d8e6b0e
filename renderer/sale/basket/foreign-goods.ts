import { basketText } from '../../ui/text'
import type { Notice } from '../rules/notices'
import type { TillStore } from '../till-store'

/**
 * Removes the goods once the basket has tickets in another currency, because the bill would show the goods in the wrong
 * currency.
 */
export function dropForeignGoods(
  till: TillStore,
  heldCurrency: string | undefined,
  notify: (notice: Notice) => void,
): void {
  const { picks, goods } = till.getState()
  const currency = heldCurrency ?? picks[0]?.currency
  if (currency === undefined || goods.every(item => item.currency === currency)) return
  till.setState({ goods: [] })
  notify({ tone: 'warn', ...basketText.goods.otherCurrency })
}
