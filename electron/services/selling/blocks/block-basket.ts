import type { Service } from '#shared/contract/service'
import { get, put, remove, unchanged } from '../../../cluster/etcd/txn'
import { claimKey, keyspace, lentKey } from '../../../data/keyspace'
import { isUnanswered } from '../../../terminal/refusing'
import type { Uses } from '../../../terminal/uses'
import type { OpenBaskets } from '../baskets/open-basket'
import { readBack } from '../places/conflicts'
import { entry } from './entry'
import { newBlock, requireAhead } from './new-block'

export type BlockBasket = Service<'blocks', 'blockBasket'>

export function createBlockBasket(
  options: Uses<'replica' | 'clock' | 'auditLog'> & { baskets: OpenBaskets },
): BlockBasket {
  const { auditLog, baskets } = options
  return {
    async blockBasket(by, { basketId, ...terms }) {
      const { operationId, kind, reason, releaseAt } = terms
      await auditLog.settled()
      if (await auditLog.wasAdministered(operationId)) return
      requireAhead(options, releaseAt)
      await auditLog.inTurn(() =>
        baskets.withBasket(basketId, async basket => {
          const { lines } = basket.stored
          const [first, ...moreEntries] = [...new Set(lines.map(line => line.eventId))].map(eventId =>
            entry(
              by.username,
              'blocked',
              eventId,
              lines.filter(line => line.eventId === eventId),
              { operationId, kind, reason, ...(releaseAt && { releaseAt }) },
            ),
          )
          if (!first) return
          const blocks = lines.flatMap(line => [
            put(
              claimKey(line),
              keyspace.claim.encode(newBlock(options, by, { ...terms, eventId: line.eventId })),
            ),
            remove(lentKey(line)),
          ])
          try {
            const { succeeded, results } = await auditLog.administerInTurn({
              operationId,
              compare: [unchanged(basket.key, basket.modRevision)],
              success: [...blocks, remove(basket.key)],
              failure: [get(basket.key)],
              entry: first,
              moreEntries,
            })
            if (!succeeded) throw baskets.adopt(basket, readBack(results)[0])
            baskets.ended(basket, 'released')
          } catch (error) {
            if (isUnanswered(error)) basket.outcomeUnknown = true
            throw error
          }
        }),
      )
    },
  }
}
