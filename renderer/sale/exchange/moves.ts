import type { TerminalClient } from '#shared/contract/index'
import { admittedAmong, isSamePlace } from '#shared/orders/order-rules'
import type { ApprovalFacts } from '#shared/orders/steps'
import { givenBetween } from '#shared/users/approvals'
import type { DisplayedBasket } from '../../stores/baskets'
import { holdPicked, type WhenHeld } from '../basket/hold-picked'
import type { Outcomes } from '../outcomes'
import { openSale } from '../payment/sale'
import type { ApprovalRequest } from '../prompts'
import type { Notice } from '../rules/notices'
import { wantedOf } from '../rules/picks'
import { saleIds, type TillStore } from '../till-store'
import type { ExchangeInProgress, ExchangeState, ExchangeStatus } from './exchange-store'

interface Exchanges {
  getState(): ExchangeState
  setState(change: Partial<ExchangeState>): void
}

export interface ExchangingOptions {
  till: TillStore
  exchanges: Exchanges
  orders: Pick<TerminalClient['orders'], 'askCard' | 'changeReservation' | 'exchange' | 'settlePayment'>
  selling: Pick<TerminalClient['selling'], 'hold'>
  /** This page's basket, from the terminal's feed. */
  basket: () => DisplayedBasket | undefined
  whenHeld: WhenHeld
  /** Restarts the basket's hold time. Called when little time is left, since a card payment takes a while. */
  extend: () => Promise<unknown>
  notify: (notice: Notice | undefined) => void
  /** Whether the user needs a supervisor's approval for an exchange that gives away what `given` describes. */
  needsApproval: (given: ApprovalFacts) => boolean
  askApproval: (asked: ApprovalRequest) => void
  /** Epoch milliseconds. */
  now: () => number
  outcomes: Outcomes
}

/** An exchange's state transitions, including locking and unlocking the till. */
export function exchangeMoves({
  till,
  exchanges,
  selling,
  basket,
  whenHeld,
  notify,
  needsApproval,
}: ExchangingOptions) {
  const current = () => exchanges.getState().exchange
  const stand = (stands: ExchangeStatus, more: Partial<ExchangeInProgress> = {}) => {
    const exchange = current()
    if (exchange) exchanges.setState({ exchange: { ...exchange, ...more, stands } })
  }

  /** Locks the till for the exchange. @returns false if the till is busy */
  function takeTill(): boolean {
    const { sale, underWay } = till.getState()
    if (current()?.stands.is !== 'choosing' || sale.step !== 'open' || underWay > 0) return false
    notify(undefined)
    till.setState({ sale: { step: 'exchanging' }, undo: undefined })
    return true
  }

  function backToChoosing(more: Partial<ExchangeInProgress> = {}) {
    stand({ is: 'choosing' }, more)
    const { basketId } = till.getState()
    // Forget the basket if it has expired in the meantime.
    till.setState({ sale: openSale, basketId: basket() && basketId })
  }

  /** Holds any picked places, and returns the id of the basket with the new tickets. @throws a `CallFailure` */
  async function held(): Promise<string> {
    const { picks } = till.getState()
    const ids = saleIds(till)
    if (picks.length > 0) await holdPicked({ till, selling, whenHeld }, ids, wantedOf(picks))
    return ids.basketId
  }

  /** Whether the exchange, with the tickets now held, gives away something that needs approval. */
  function givesAway(): boolean {
    const { order, places = [], used } = current() ?? {}
    if (!order) return false
    const kept = order.lines.filter(line => !places.some(place => isSamePlace(place, line)))
    const lines = [...kept, ...(basket()?.lines ?? [])]
    return needsApproval({
      ...givenBetween(order, { ...order, lines }),
      admitted: admittedAmong(places, used),
    })
  }

  return { current, stand, takeTill, backToChoosing, held, givesAway }
}
