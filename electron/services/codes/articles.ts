import { goodsLimits } from '#shared/codes/goods'
import type { MerchandiseItem } from '#shared/codes/goods-contract'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { keyspace } from '../../data/keyspace'
import { type EditOptions, editRecord } from '../../terminal/edit-record'

/** The venue's merchandise list. An order stores the price at the time of sale, so edits do not affect past sales. */
export function createArticles(options: EditOptions): Service<'codes', 'setArticle' | 'removeArticle'> {
  const kind = keyspace.config.articles
  const list = { kind, key: kind.key() }
  return {
    async setArticle(by, { operationId, article }) {
      await editRecord(options, { ...list, by, what: article.name, operationId }, stored => ({
        value: { ...stored, articles: withArticle(stored?.articles ?? [], article) },
        action: 'article-set',
        detail: article,
      }))
    },

    async removeArticle(by, { operationId, articleId }) {
      await editRecord(options, { ...list, by, what: articleId, operationId }, stored => {
        const gone = stored?.articles.find(article => article.articleId === articleId)
        if (!stored || !gone) return { value: stored }
        const value = { ...stored, articles: stored.articles.filter(article => article !== gone) }
        return { value, action: 'article-removed', detail: { name: gone.name } }
      })
    },
  }
}

/** An edited item keeps its position, and therefore its shortcut key at the counter. */
function withArticle(articles: readonly MerchandiseItem[], article: MerchandiseItem): MerchandiseItem[] {
  const at = articles.findIndex(({ articleId }) => articleId === article.articleId)
  if (at >= 0) return articles.with(at, article)
  if (articles.length >= goodsLimits.articles)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.articles(), limit: goodsLimits.articles })
  return [...articles, article]
}
