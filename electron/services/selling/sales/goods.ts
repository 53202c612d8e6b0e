import { joined } from '#shared/base/folded'
import { goodsLimits } from '#shared/codes/goods'
import type { WantedPiece } from '#shared/codes/goods-contract'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import type { GoodsLine } from '#shared/orders/order'
import { settingOf } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'
import { giftMade } from '../changes/sold-gifts'
import type { Other } from '../changes/step-plan'

/**
 * The goods of a new order, and the writes that create its gift cards in the same transaction.
 * @throws Refusal `ARTICLE_CHANGED`, `CODE_TAKEN`, `ONE_CURRENCY`, `LIMIT_EXCEEDED`
 */
export async function goodsOf(
  { connection, replica }: Uses<'connection' | 'replica'>,
  wanted: readonly WantedPiece[],
  { orderId, currency, isPaid }: { orderId: string; currency: string; isPaid: boolean },
): Promise<{ goods: GoodsLine[]; others: Other[] }> {
  const articles = settingOf(replica.state, 'articles')?.articles ?? []
  const goods = wanted.map((piece): GoodsLine => {
    if (piece.kind !== 'article') return piece
    const article = articles.find(({ articleId }) => articleId === piece.articleId)
    if (article?.priceMinor !== piece.priceMinor)
      throw new Refusal('ARTICLE_CHANGED', { name: article?.name })
    if (article.currency !== currency) throw new Refusal('ONE_CURRENCY', {})
    return { ...piece, name: article.name, ...(article.tax && { tax: article.tax }) }
  })
  const gifts = wanted.filter(piece => piece.kind === 'gift')
  requireFewAndDistinct(gifts.map(({ code }) => code))
  const sale = { orderId, currency, isPaid }
  return { goods, others: await Promise.all(gifts.map(gift => giftMade(connection, gift, sale))) }
}

function requireFewAndDistinct(codes: readonly string[]): void {
  if (codes.length > goodsLimits.gifts)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.giftsOfOrder(), limit: goodsLimits.gifts })
  const meant = codes.map(joined)
  const code = codes.find((code, n) => meant.indexOf(joined(code)) < n)
  if (code !== undefined) throw new Refusal('CODE_TAKEN', { code })
}
