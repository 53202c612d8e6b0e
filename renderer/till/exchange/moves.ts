import type { TerminalClient } from '#shared/contract/index'
import { isSamePlace } from '#shared/domain/order-rules'
import { type Given, givenBetween } from '#shared/domain/yes'
import type { OpenBasket } from '../../stores/baskets'
import { holdPicked, type WhenHeld } from '../basket/hold-picked'
import type { Outcomes } from '../outcomes'
import { openSale } from '../payment/sale'
import type { AskedYes } from '../prompts'
import type { Notice } from '../rules/notices'
import { wantedOf } from '../rules/picks'
import { saleIds, type TillStore } from '../till-store'
import type { Exchange, ExchangeStands, ExchangeState } from './exchange-store'

interface Exchanges {
  getState(): ExchangeState
  setState(change: Partial<ExchangeState>): void
}

export interface ExchangingOptions {
  till: TillStore
  exchanges: Exchanges
  orders: Pick<TerminalClient['orders'], 'askCard' | 'exchange' | 'settlePayment'>
  selling: Pick<TerminalClient['selling'], 'hold'>
  /** The basket of this page as the terminal tells it. */
  basket: () => OpenBasket | undefined
  whenHeld: WhenHeld
  /** Gives the basket its whole time again, where it has little left: a card takes a while. */
  extend: () => Promise<unknown>
  notify: (notice: Notice | undefined) => void
  /** Whether whoever is at the till needs a supervisor's yes to an exchange that gives this away. */
  needsYes: (given: Given) => boolean
  askYes: (asked: AskedYes) => void
  /** Epoch milliseconds. */
  now: () => number
  outcomes: Outcomes
}

/** How an exchange takes the till, moves from state to state, and gives the till back. */
export function exchangeMoves({
  till,
  exchanges,
  selling,
  basket,
  whenHeld,
  notify,
  needsYes,
}: ExchangingOptions) {
  const current = () => exchanges.getState().exchange
  const stand = (stands: ExchangeStands, more: Partial<Exchange> = {}) => {
    const exchange = current()
    if (exchange) exchanges.setState({ exchange: { ...exchange, ...more, stands } })
  }

  /** Takes the till for the exchange; nothing else happens at it until it is given back. @returns whether it is free */
  function takeTill(): boolean {
    const { sale, underWay } = till.getState()
    if (current()?.stands.is !== 'choosing' || sale.step !== 'open' || underWay > 0) return false
    notify(undefined)
    till.setState({ sale: { step: 'exchanging' }, undo: undefined })
    return true
  }

  function backToChoosing(more: Partial<Exchange> = {}) {
    stand({ is: 'choosing' }, more)
    const { basketId } = till.getState()
    // What ran out meanwhile is nobody's any more.
    till.setState({ sale: openSale, basketId: basket() && basketId })
  }

  /** The basket with the new tickets, opened for what was only picked. @throws a `CallFailure` */
  async function held(): Promise<string> {
    const { picks } = till.getState()
    const ids = saleIds(till)
    if (picks.length > 0) await holdPicked({ till, selling, whenHeld }, ids, wantedOf(picks))
    return ids.basketId
  }

  /** Whether the tickets that are held for it give something away, as the order would stand after it. */
  function givesAway(): boolean {
    const { order, places = [] } = current() ?? {}
    if (!order) return false
    const kept = order.lines.filter(line => !places.some(place => isSamePlace(place, line)))
    const lines = [...kept, ...(basket()?.lines ?? [])]
    return needsYes(givenBetween(order, { ...order, lines }))
  }

  return { current, stand, takeTill, backToChoosing, held, givesAway }
}
