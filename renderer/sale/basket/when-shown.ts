import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Basket } from '#shared/selling/contract'
import { type BasketsState, useBaskets } from '../../stores/baskets'

type BasketsById = BasketsState['byId']

/** A pending wait for an update from the basket feed. */
export interface AwaitedPicture {
  /** Resolves when the update arrives or times out. The timeout starts with the first call. */
  shown(): Promise<void>
  /** Stops waiting, without running the action. */
  stop(): void
}

/** How long to wait for the feed after the terminal has responded. */
const lateMs = 1_000

/**
 * Calls `act` once, as soon as the feed's baskets satisfy `isShown` or the wait times out. This lets the screen switch
 * from the page's own state to the feed's state in one step, so that it never shows both or neither.
 */
export function whenShown(isShown: (baskets: BasketsById) => boolean, act: () => void): AwaitedPicture {
  let timer: ReturnType<typeof setTimeout> | undefined
  let isOver = false
  let settle = () => {}
  const settled = new Promise<void>(resolve => {
    settle = resolve
  })
  const stop = () => {
    isOver = true
    unsubscribe()
    clearTimeout(timer)
  }
  const done = () => {
    if (isOver) return
    stop()
    act()
    settle()
  }
  const unsubscribe = useBaskets.subscribe(({ byId }) => {
    if (isShown(byId)) done()
  })
  if (isShown(useBaskets.getState().byId)) done()
  return {
    shown() {
      if (!isOver) timer ??= setTimeout(done, lateMs)
      return settled
    },
    stop,
  }
}

/** Resolves when the screen shows the basket that the terminal returned, so that the cashier sees what is being paid for. */
export function basketShown({ basketId, lines }: Basket, then = () => {}): Promise<void> {
  return whenShown(baskets => areSameTickets(lines, baskets.get(basketId)?.lines), then).shown()
}

/** Whether two lists have the same places with the same prices, in the same order. */
export function areSameTickets(a: readonly TicketLine[], b: readonly TicketLine[] | undefined): boolean {
  return a.length === b?.length && a.every((line, n) => isSameTicket(line, b[n]))
}

function isSameTicket(a: TicketLine, b: TicketLine | undefined): boolean {
  return b !== undefined && isSamePlace(a, b) && a.ticketType === b.ticketType && a.priceType === b.priceType
}

/** Calls `act` once the feed shows the basket, or on timeout. */
export function whenHeld(basketId: string, act: () => void) {
  return whenShown(baskets => baskets.has(basketId), act)
}
