import { z } from 'zod'
import { currency } from '#shared/base/money'
import type { WantedPiece } from '#shared/codes/goods-contract'
import type { OrderRow } from '#shared/orders/find-orders'
import { type GoodsLine, goodsLine } from '#shared/orders/order'
import { basketText, formatMoney, named } from '../../ui/text'

/**
 * A merchandise item, gift card or donation. Until it is sold, it exists only in the page. If the donation is the
 * customer's change, `changeOfMinor` is the cash amount that was typed.
 */
export const piece = goodsLine.extend({ currency, changeOfMinor: z.number().optional() })
export type GoodsItem = z.infer<typeof piece>

export const goodsName = ({ kind, name }: Partial<Pick<GoodsLine, 'kind' | 'name'>>): string =>
  name === undefined ? basketText.goods[kind === 'donation' ? kind : 'gift'] : named(name)

/** `2 × Programme`, or `Donation €5.00`. */
export const goodsInWords = ({
  line,
  count,
  sumMinor,
}: {
  line: GoodsItem
  count: number
  sumMinor: number
}): string =>
  line.kind === 'donation'
    ? `${goodsName(line)} ${formatMoney(sumMinor, line.currency)}`
    : `${count} × ${goodsName(line)}`

/** `2 items`, `Donation`, or both. */
export function goodsInShort(goods: readonly Pick<GoodsLine, 'kind'>[]): string {
  const others = goods.filter(({ kind }) => kind !== 'donation').length
  const { count, donation } = basketText.goods
  return [others > 0 && count(others), others < goods.length && donation].filter(Boolean).join(' + ')
}

/** An order's non-ticket items, for display in a list. */
export const extrasOf = ({ goods, giftCards = 0, donatedMinor, currency }: OrderRow): string[] => [
  ...(goods && goods > giftCards ? [basketText.goods.count(goods - giftCards)] : []),
  ...(giftCards ? [`${giftCards} × ${basketText.goods.gift}`] : []),
  // If an order's goods include no merchandise, it had a donation that was refunded.
  ...(goods === 0 && !donatedMinor ? [basketText.goods.donation] : []),
  ...(donatedMinor ? [`${basketText.goods.donation} ${formatMoney(donatedMinor, currency)}`] : []),
]

/** Converts the items to the terminal's request format. */
export const wantedGoodsOf = (pieces: readonly GoodsItem[]): WantedPiece[] =>
  pieces.map(({ kind, articleId = '', code, priceMinor, isPreprinted }) =>
    kind === 'donation'
      ? { kind, priceMinor }
      : code === undefined
        ? { kind: 'article', articleId, priceMinor }
        : { kind: 'gift', code, priceMinor, isPreprinted },
  )
