import type { z } from 'zod'
import { currency } from '#shared/base/money'
import type { WantedPiece } from '#shared/codes/goods-contract'
import { type GoodsLine, goodsLine } from '#shared/orders/order'
import { basketText, named } from '../../ui/text'

/** An article or a gift card that the customer takes. Only the page knows of it until the sale. */
export const piece = goodsLine.extend({ currency })
export type Piece = z.infer<typeof piece>

export const goodsName = ({ name }: Pick<GoodsLine, 'name'>): string =>
  name === undefined ? basketText.goods.gift : named(name)

/** The pieces as the terminal takes them. */
export const wantedGoodsOf = (pieces: readonly Piece[]): WantedPiece[] =>
  pieces.map(({ articleId = '', code, priceMinor, isPreprinted }) =>
    code === undefined
      ? { kind: 'article', articleId, priceMinor }
      : { kind: 'gift', code, priceMinor, isPreprinted },
  )
