import { z } from 'zod'
import { id } from '../base/ids'
import { currency, priceMinor } from '../base/money'
import { goodsLimits } from './goods'

/** A merchandise item, such as a programme. `tax` is included in its price. */
export const article = z.strictObject({
  articleId: id,
  name: z.string().trim().min(1).max(80),
  priceMinor: priceMinor.min(1),
  currency,
  tax: z
    .strictObject({
      name: z.string().trim().min(1).max(80),
      basisPoints: z.number().int().min(0).max(10_000),
    })
    .optional(),
})
export type MerchandiseItem = z.infer<typeof article>

export const wantedArticle = z.strictObject({ kind: z.literal('article'), articleId: id, priceMinor })

export const wantedDonation = z.strictObject({ kind: z.literal('donation'), priceMinor: priceMinor.min(1) })

/** One item, at the price quoted to the customer. The page generates a gift card's code, unless it is pre-printed. */
const wantedPiece = z.discriminatedUnion('kind', [
  wantedArticle,
  wantedDonation,
  z.strictObject({
    kind: z.literal('gift'),
    code: id,
    priceMinor: priceMinor.min(1),
    isPreprinted: z.boolean().optional(),
  }),
])
export type WantedPiece = z.infer<typeof wantedPiece>

export const wantedGoods = z.array(wantedPiece).min(1).max(goodsLimits.pieces)

/**
 * The data that a page needs to sell goods. Goods and deposits are accepted only if `isRaised` is true, meaning that the
 * venue's data format version supports them or is upgraded on first use. `takesDonations` is the equivalent for
 * donations.
 */
export const goodsOnSale = z.looseObject({
  isRaised: z.boolean(),
  takesDonations: z.boolean().optional(),
  currency,
  articles: z.array(article.loose()),
})
export type GoodsOnSale = z.infer<typeof goodsOnSale>
