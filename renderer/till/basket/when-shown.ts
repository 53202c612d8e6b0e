import type { Basket } from '#shared/contract/selling'
import type { TicketLine } from '#shared/domain/order'
import { isSamePlace } from '#shared/domain/order-rules'
import { type BasketsState, useBaskets } from '../../stores/baskets'

type Baskets = BasketsState['byId']

/** A picture of the baskets that is waited for. */
export interface AwaitedPicture {
  /** Resolves when it is here, or when it is late: the wait begins with the first call. */
  shown(): Promise<void>
  /** It will not come: nothing is done. */
  stop(): void
}

/** So long, in milliseconds, the terminal's feed is waited for after its answer. */
const lateMs = 1_000

/**
 * Does `act` once, in the moment in which the baskets the terminal tells of are as `isShown` says, so that the screen
 * goes from one to the other and never shows both or neither; or when that picture is late.
 */
export function whenShown(isShown: (baskets: Baskets) => boolean, act: () => void): AwaitedPicture {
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

/** Resolves when the screen shows the basket as it was answered: what is paid is what the cashier sees. */
export function basketShown({ basketId, lines }: Basket, then = () => {}): Promise<void> {
  return whenShown(baskets => {
    const now = baskets.get(basketId)?.lines
    return now?.length === lines.length && lines.every((line, n) => isSameTicket(line, now[n]))
  }, then).shown()
}

function isSameTicket(a: TicketLine, b: TicketLine | undefined): boolean {
  return b !== undefined && isSamePlace(a, b) && a.ticketType === b.ticketType && a.priceType === b.priceType
}

/** Does `act` once the terminal's picture of the basket is here, or when that is late. */
export function whenHeld(basketId: string, act: () => void) {
  return whenShown(baskets => baskets.has(basketId), act)
}
