import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { isRefusal } from '#shared/contract/refusals'
import { askForShift } from '../../stores/drawers'
import { lacksShift, type Outcomes, type StepEnd } from '../outcomes'
import { canBeUndone, handedBack } from '../payment/sale'
import type { ApprovalRequest } from '../prompts'
import type { TillStore } from '../till-store'
import type { Undo } from './undone'

export interface UndoingOptions {
  till: TillStore
  orders: Pick<TerminalClient['orders'], 'void' | 'releaseReservation'>
  outcomes: Outcomes
  /** Asks for a supervisor's approval when the time limit for an undo has passed or a ticket has been admitted. */
  askApproval: (asked: ApprovalRequest) => void
  /** Reports why the undo was refused. */
  onRefused(failure: unknown): void
}

/** Undoes this page's last sale. */
export function createUndoing({ till, orders, outcomes, askApproval, onRefused }: UndoingOptions) {
  function ended(undo: Undo, end: StepEnd, approved?: string) {
    if (end.how === 'done') {
      till.setState({
        undo: { ...undo, is: 'done', back: handedBack(end.order.refunds) },
        lastSale: undefined,
      })
      return
    }
    if (isRefusal(end.refused, 'APPROVAL_NEEDED')) {
      till.setState({ undo: { ...undo, is: 'asking' } })
      const step = till.getState().lastSale?.as === 'reserved' ? 'reservation-let-go' : 'void'
      askApproval({ step, about: undo.orderId, go: approval => void confirm(approval) })
      return
    }
    if (lacksShift(end)) {
      till.setState({ undo: { ...undo, is: 'asking' } })
      void askForShift().then(hasShift => (hasShift ? confirm(approved) : undefined))
      return
    }
    till.setState({ undo: undefined })
    // Another window has already voided the order, so there is nothing to undo.
    if (isRefusal(end.refused, 'ORDER_IS')) till.setState({ lastSale: undefined })
    if (end.refused !== undefined) onRefused(end.refused)
  }

  /** Sends the confirmed undo. @param approval a supervisor's approval, if one is needed */
  async function confirm(approval?: string) {
    const { undo, lastSale } = till.getState()
    if (undo?.is !== 'asking') return
    const { orderId, operationId } = undo
    till.setState({ undo: { ...undo, is: 'sending' } })
    const send = () =>
      lastSale?.as === 'reserved'
        ? orders.releaseReservation({ orderId, operationId, approval })
        : orders.void({ orderId, operationId, approval })
    ended(undo, await outcomes.ofStep(undo, send), approval)
  }

  return {
    /** Asks the cashier to confirm undoing the last sale. */
    ask() {
      const { lastSale, undo, sale } = till.getState()
      if (!lastSale || undo || sale.step !== 'open' || !canBeUndone(lastSale)) return
      const { orderId, number, about, back, currency: code } = lastSale
      till.setState({
        undo: { orderId, operationId: newId(), number, about, currency: code, is: 'asking', back },
      })
    },
    confirm: () => confirm(),
    /** Cancels an unconfirmed undo when the cashier continues selling. A completed undo stays on the screen. */
    goOn() {
      if (till.getState().undo?.is === 'asking') till.setState({ undo: undefined })
    },
    /** Closes the undo prompt, either because the cashier is keeping the sale or because the money has been returned. */
    dismiss() {
      if (till.getState().undo?.is !== 'sending') till.setState({ undo: undefined })
    },
    /** Resumes an undo that a page reload interrupted. */
    async resume() {
      const { undo } = till.getState()
      if (undo?.is === 'sending' && !outcomes.isFollowed(undo.operationId))
        ended(undo, await outcomes.ofStep(undo))
    },
  }
}
