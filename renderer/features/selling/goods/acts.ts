import { typedMinor } from '#shared/base/money'
import { goodsLimits } from '#shared/codes/goods'
import { Refusal } from '#shared/contract/refusals'
import { isOddKeptChange } from '#shared/drawers/plausible'
import { currentBill, notify, useTill } from '../../../sale/page-till'
import type { Bill } from '../../../sale/rules/bill'
import type { GoodsItem } from '../../../sale/rules/goods'
import { noticeOf } from '../../../sale/rules/notices'
import { useTerminal } from '../../../stores/terminal'
import { confirmIfNeeded } from '../../../ui/confirm-prompt'
import { basketText, formatMoney } from '../../../ui/text'
import { canChange } from '../acts'
import { closeTool, toggleTool } from '../basket/basket-tool'
import { clearDigits, useDesk } from '../desk'

/** Adds a merchandise item. Digits typed while the basket is empty give the quantity. */
export function addArticle(article: Omit<GoodsItem, 'kind'>): void {
  const { typed } = useDesk.getState()
  const isCount = currentBill().itemCount === 0 && /^[1-9]\d{0,2}$/.test(typed)
  if (isCount) clearDigits()
  addGoods(Array(isCount ? Number(typed) : 1).fill({ ...article, kind: 'article' }))
}

/** Adds a donation. A large amount may be a typo, so the till asks for confirmation. */
export function donate(piece: GoodsItem, correct = () => toggleTool('donation')): void {
  const { priceMinor, currency, changeOfMinor = priceMinor } = piece
  closeTool()
  confirmIfNeeded(
    isOddKeptChange(priceMinor, changeOfMinor, currency) &&
      basketText.goods.largeDonation(formatMoney(priceMinor, currency)),
    () => addGoods([piece]),
    correct,
  )
}

/** The change from the typed cash amount, if the customer can donate it. After the donation, the total equals that amount. */
export function changeToKeep(typed: string, { totalMinor, currency = '', exchange }: Bill): number {
  const isPossible = !exchange && useTerminal.getState().welcome?.goods?.takesDonations
  return isPossible ? Math.max(0, (typedMinor(typed, currency) ?? 0) - totalMinor) : 0
}

/**
 * Donates the change from the typed cash amount, or the whole amount if the basket is empty. If change was donated
 * earlier, the new donation replaces it. If there is no change, asks for an amount.
 */
export function keepChange(): void {
  const { typed } = useDesk.getState()
  const before = useTill.getState().goods.find(item => item.changeOfMinor)
  const currency = currentBill().currency ?? useTerminal.getState().welcome?.goods?.currency ?? ''
  if (before && typed !== '' && typedMinor(typed, currency) !== currentBill().totalMinor)
    takeGoodsAway(before)
  const priceMinor = changeToKeep(typed, { ...currentBill(), currency })
  if (priceMinor === 0) {
    toggleTool('donation')
    return
  }
  // The total now equals the cash, so the next digit starts a new number.
  clearDigits()
  donate({ kind: 'donation', priceMinor, currency, changeOfMinor: typedMinor(typed, currency) }, clearDigits)
}

export function addGoods(more: readonly GoodsItem[]): void {
  if (!canChange()) return
  closeTool()
  const goods = [...useTill.getState().goods, ...more]
  const { currency } = currentBill()
  if (currency && more.some(item => item.currency !== currency))
    notify(noticeOf({ failure: new Refusal('ONE_CURRENCY', {}), lines: [] }))
  else if (goods.length > goodsLimits.pieces || goods.filter(({ code }) => code).length > goodsLimits.gifts)
    notify({ tone: 'warn', ...basketText.goods.tooMany(goodsLimits.pieces, goodsLimits.gifts) })
  else {
    notify(undefined)
    useTill.setState({ goods })
  }
}

/** Removes one item from the basket, by default the last. */
export function takeGoodsAway(piece = useTill.getState().goods.at(-1)): void {
  const { goods } = useTill.getState()
  if (piece && canChange()) useTill.setState({ goods: goods.toSpliced(goods.lastIndexOf(piece), 1) })
}
