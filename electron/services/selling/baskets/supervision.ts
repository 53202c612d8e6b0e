import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import { withPartyShares } from '#shared/events/price-terms'
import type { Place } from '#shared/orders/order'
import { claimKey } from '../../../data/keyspace'
import { isUnanswered } from '../../../terminal/refusing'
import type { Uses } from '../../../terminal/uses'
import type { Seller } from '../seller'
import type { OpenBasket, OpenBaskets } from './open-basket'
import { orChanged } from './passing-on'
import type { Relocations } from './relocating'
import { freeStep, nameForOlderTills } from './relocation-transactions'

interface BasketName {
  terminalId: string
  basketId: string
}

/** A supervisor's actions on any terminal's basket, even a crashed terminal's. Each step is audited. */
export interface BasketSupervision {
  /** Releases the given places from the basket, or all of them. */
  free(supervisor: Seller, input: BasketName & { places?: readonly Place[] | undefined }): Promise<void>
  /** Moves the basket to this terminal. Its timer restarts unless `keepsEnd` is set. */
  takeOver(
    supervisor: Seller,
    input: BasketName & { newBasketId: string; orderId: string; keepsEnd?: boolean },
  ): Promise<OpenBasket>
}

interface SupervisionOptions extends Uses<'terminalId' | 'auditLog' | 'replica'> {
  baskets: OpenBaskets
  relocations: Relocations
  holdTtlMs: () => number
}

export function createSupervision(options: SupervisionOptions): BasketSupervision {
  const { terminalId: here, auditLog, baskets, relocations, holdTtlMs } = options

  return {
    free: (supervisor, { places, ...name }) =>
      auditLog.inTurn(() =>
        relocations.withFound(name, async (found, openBasket) => {
          const asked = places && new Set(places.map(claimKey))
          const freed = found.stored.lines.filter(line => !asked || asked.has(claimKey(line)))
          if (freed.length === 0) return
          const kept = {
            ...found.stored,
            lines: withPartyShares(found.stored.lines.filter(line => !freed.includes(line))),
            stepId: newId(),
          }
          const detail = {
            ...nameForOlderTills(options.replica, supervisor),
            terminalId: here,
            places: freed.length,
          }
          const whole = kept.lines.length === 0
          try {
            const { succeeded, revision, results } = await auditLog.administerInTurn({
              ...freeStep(found, kept, freed),
              entry: {
                actor: supervisor.username,
                action: 'basket-freed',
                subject: found.key,
                detail: whole ? { how: 'freed', ...detail } : detail,
              },
            })
            if (!succeeded) {
              const [now] = results.map(result => (result.op === 'get' ? result.kvs[0] : undefined))
              throw openBasket ? baskets.adopt(openBasket, now) : new Refusal('BASKET_CHANGED', {})
            }
            if (openBasket && whole) baskets.ended(openBasket, 'released')
            else if (openBasket) baskets.changed(openBasket, kept, revision)
          } catch (error) {
            if (openBasket && isUnanswered(error)) openBasket.outcomeUnknown = true
            throw error
          }
        }),
      ),

    async takeOver(supervisor, { newBasketId, orderId, keepsEnd, ...name }) {
      const { username: seller, name: sellerName } = supervisor
      const basket = await relocations.relocate(name, newBasketId, () => ({
        how: 'taken-over' as const,
        by: supervisor,
        forMs: keepsEnd ? undefined : holdTtlMs(),
        change: { seller, sellerName, orderId },
      }))
      return orChanged(basket)
    },
  }
}
