import { keepNewest } from '#shared/base/keep-newest'
import { Refusal } from '#shared/contract/refusals'
import type { TicketLine } from '#shared/orders/order'
import type { BasketEndDetail, Replica } from '../../../data/replica'
import { holdExpired } from '../places/conflicts'

/** `gone` means that the basket disappeared without this terminal ending it. */
export type EndReason = 'sold' | 'released' | 'expired' | 'gone' | 'moved'

interface EndedBasket {
  why: EndReason
  key: string
  lines: readonly TicketLine[]
  /** The basket's new id, if this terminal moved it. */
  movedTo?: string | undefined
  by?: BasketEndDetail | undefined
}

/** Remembers this terminal's ended baskets, and provides the refusal for a request that still refers to one. */
export interface EndedBaskets {
  has(basketId: string): boolean
  remember(basketId: string, end: EndedBasket): void
  /** The new id of `basketId` after a relocation by this terminal. */
  movedTo(basketId: string): string | undefined
  refusal(basketId: string): Refusal
}

/** How many ended baskets are remembered, in case a cashier presses Pay after a coffee break. */
const remembered = 2_000

export function createEndedBaskets(replica: Replica): EndedBaskets {
  const over = new Map<string, EndedBasket>()

  return {
    has: basketId => over.has(basketId),
    remember(basketId, end) {
      over.set(basketId, { ...end, by: end.by ?? replica.state.basketEnds.get(end.key) })
      keepNewest(over, remembered)
    },
    movedTo: basketId => over.get(basketId)?.movedTo,
    refusal(basketId) {
      const end = over.get(basketId)
      if (end?.why === 'sold' || end?.why === 'released') return new Refusal('BASKET_CHANGED', {})
      // The audit record that shows who took the basket may arrive after the cluster has reported the basket gone.
      const by = end && (end.by ?? replica.state.basketEnds.get(end.key))
      if (by) return new Refusal('BASKET_TAKEN', by)
      const lines = end?.lines ?? []
      const cancelled = lines.find(
        line => replica.state.inventories.get(line.eventId)?.event?.value.status === 'cancelled',
      )
      if (cancelled)
        return new Refusal('NOT_ON_SALE', {
          name: cancelled.eventName,
          start: cancelled.eventStart,
          reason: 'cancelled',
        })
      return holdExpired(replica.state, lines, end?.why === 'expired' ? 'ran-out' : 'gone')
    },
  }
}
