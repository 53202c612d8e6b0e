import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Replica } from '../../../data/replica'
import { holdLimits } from '../../settings'
import type { Seller } from '../seller'
import { oneMore } from './extending'
import type { OpenBasket } from './open-basket'
import type { Relocations } from './relocating'
import { waitsAs } from './waiting'

/** A cashier's actions on a basket that will be sold later or elsewhere. The UI generates `newBasketId`. */
export interface PassingOn {
  /** Parks the basket for a customer who will return, for `forMs` or as long as the venue allows. */
  putAside(seller: Seller, input: Input<'baskets', 'putAside'>): Promise<OpenBasket>
  /** Recalls a waiting basket from this or any other terminal, to be sold here. */
  recall(
    seller: Seller,
    input: { terminalId: string; basketId: string; newBasketId: string; orderId: string },
  ): Promise<OpenBasket>
}

export function createPassingOn(options: {
  replica: Replica
  terminalId: string
  relocations: Relocations
  holdTtlMs: () => number
}): PassingOn {
  const { replica, terminalId, relocations, holdTtlMs } = options

  return {
    async putAside(seller, { basketId, newBasketId, customerName, forMs, goods, entered }) {
      const basket = await relocations.relocate({ terminalId, basketId }, newBasketId, stored => {
        const { asideTtlMs } = holdLimits(replica)
        return {
          how: 'put-aside' as const,
          by: seller,
          forMs: Math.min(forMs ?? asideTtlMs, asideTtlMs),
          change: { extensions: oneMore(replica, stored), aside: { customerName }, goods, entered },
        }
      })
      return orChanged(basket)
    },

    async recall(seller, { terminalId: from, basketId, newBasketId, orderId }) {
      const basket = await relocations.relocate({ terminalId: from, basketId }, newBasketId, stored => {
        if (waitsAs(options, stored) === undefined)
          throw new Refusal('NOT_FOUND', { what: 'basket put aside', id: basketId })
        return {
          how: 'recalled' as const,
          by: seller,
          forMs: holdTtlMs(),
          change: { seller: seller.username, sellerName: seller.name, orderId },
        }
      })
      return orChanged(basket)
    },
  }
}

/** Refuses a retried relocation if its basket has ended in the meantime. */
export function orChanged(basket: OpenBasket | undefined): OpenBasket {
  if (!basket) throw new Refusal('BASKET_CHANGED', {})
  return basket
}
