import { basketText } from '../../ui/text'
import type { Notice } from '../rules/notices'
import type { TillStore } from '../till-store'

/** Removes the goods once the basket has tickets in another currency, since the bill would show them in the wrong one. */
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
