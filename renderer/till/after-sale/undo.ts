import { z } from 'zod'
import type { TerminalClient } from '#shared/contract/index'
import { movedMinor } from '#shared/domain/cash'
import { id, newId } from '#shared/domain/ids'
import { currency } from '#shared/domain/money'
import type { Order } from '#shared/domain/order'
import { isRefusal } from '#shared/errors/refusals'
import type { Outcomes, StepEnd } from '../outcomes'
import { type MoneyBack, moneyBack } from '../payment/sale'
import type { AskedYes } from '../prompts'
import type { TillStore } from '../till-store'

/**
 * The sale before, taken back: whether the cashier means it is asked once (`asking`); under one id, so that it is never
 * done twice; and what goes back to the customer stays on the screen until it has.
 */
export const undone = z.object({
  orderId: id,
  operationId: id,
  number: z.string(),
  /** What was sold, in a few words. */
  about: z.string().default(''),
  currency,
  is: z.enum(['asking', 'sending', 'done']),
  /** What goes back to the customer, told before it is done. */
  back: z.array(moneyBack),
})
export type Undo = z.infer<typeof undone>

export interface UndoingOptions {
  till: TillStore
  orders: Pick<TerminalClient['orders'], 'void' | 'releaseReservation'>
  outcomes: Outcomes
  /** It is after its time, and a supervisor has to say yes to it. */
  askYes: (asked: AskedYes) => void
  /** Why it was not taken back. */
  onRefused(failure: unknown): void
}

/** What of a voided order goes back to the customer. */
export function backOf({ refunds }: Pick<Order, 'refunds'>): MoneyBack[] {
  return refunds.map(refund => ({ method: refund.method, amountMinor: movedMinor(refund) }))
}

/** Taking the last sale of this page back. */
export function createUndoing({ till, orders, outcomes, askYes, onRefused }: UndoingOptions) {
  function ended(undo: Undo, end: StepEnd) {
    if (end.how === 'done') {
      till.setState({ undo: { ...undo, is: 'done', back: backOf(end.order) }, lastSale: undefined })
      return
    }
    if (isRefusal(end.refused, 'APPROVAL_NEEDED')) {
      till.setState({ undo: { ...undo, is: 'asking' } })
      askYes({ step: 'void', about: undo.orderId, go: approval => void confirm(approval) })
      return
    }
    till.setState({ undo: undefined })
    // It is void already, by another window's hand: nothing is left of it to take back.
    if (isRefusal(end.refused, 'ORDER_IS')) till.setState({ lastSale: undefined })
    if (end.refused !== undefined) onRefused(end.refused)
  }

  /** The cashier means it. @param approval a supervisor's yes, after its time */
  async function confirm(approval?: string) {
    const { undo, lastSale } = till.getState()
    if (undo?.is !== 'asking') return
    const { orderId, operationId } = undo
    till.setState({ undo: { ...undo, is: 'sending' } })
    const send = () =>
      lastSale?.as === 'reserved'
        ? orders.releaseReservation({ orderId, operationId })
        : orders.void({ orderId, operationId, approval })
    ended(undo, await outcomes.ofStep(undo, send))
  }

  return {
    /** Asks whether the last sale is to be taken back. */
    ask() {
      const { lastSale, undo, sale } = till.getState()
      if (!lastSale || undo || sale.step !== 'open' || lastSale.as === 'invoice') return
      const { orderId, number, about, back, currency: code } = lastSale
      till.setState({
        undo: { orderId, operationId: newId(), number, about, currency: code, is: 'asking', back },
      })
    },
    confirm: () => confirm(),
    /** The cashier goes on selling, so nothing is taken back; what has gone back stays told. */
    goOn() {
      if (till.getState().undo?.is === 'asking') till.setState({ undo: undefined })
    },
    /** It stays sold; or what went back has gone back. */
    dismiss() {
      if (till.getState().undo?.is !== 'sending') till.setState({ undo: undefined })
    },
    /** Takes up what a reload of the page interrupted. */
    async resume() {
      const { undo } = till.getState()
      if (undo?.is === 'sending' && !outcomes.isFollowed(undo.operationId))
        ended(undo, await outcomes.ofStep(undo))
    },
  }
}
export type Undoing = ReturnType<typeof createUndoing>
