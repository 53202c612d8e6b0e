import { onDay, type VenueMoment } from '#shared/base/business-day'
import { isCalledOff, isCancellingStep } from '#shared/cancelling/called-off'
import { isAction } from '#shared/contract/actions'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Order, OrderStep } from '#shared/orders/order'
import { refundsEver } from '#shared/orders/order-rules'

export type MomentOf = (at: number) => VenueMoment

/** When something happened. Anything done during a shift belongs to that shift's business day, regardless of the clock time. */
export function momentIn(shift: ShiftMark | undefined, at: string, momentOf: MomentOf): VenueMoment {
  const moment = momentOf(Date.parse(at))
  return shift ? onDay(moment, shift.day) : moment
}

/** The step that changed the order, or undefined for the original sale, which was made by its seller. */
export function stepOf({ steps }: Order, operationId: string | undefined): OrderStep | undefined {
  return operationId === undefined ? undefined : steps?.find(step => step.operationId === operationId)
}

/** A change in sales is attributed to the seller and till of the returned step. Cancellations go to the original sale. */
export const countedStepOf = (order: Order, operationId: string | undefined) =>
  operationId && isCancellingStep(order, operationId) ? undefined : stepOf(order, operationId)

/** The shift of `step`, or else the shift of the sale. A reservation counts as sold in the shift in which it is collected. */
export const shiftOf = (order: Order, step?: OrderStep): ShiftMark | undefined =>
  (step ?? order.steps?.findLast(({ action }) => isAction(action, 'sale')) ?? order).shift

export const tillOf = (order: Order, step?: OrderStep) =>
  step?.terminalId ?? order.settledBy ?? order.terminalId

/** A void is attributed to the original seller, regardless of who performed it. */
export const sellerOf = (order: Order, step: OrderStep | undefined) =>
  step && order.status !== 'void' ? step.by : order.seller

/** Why the step with this id moved tickets or money. */
export function causeOf(order: Order, operationId: string | undefined) {
  if (order.exchanges?.some(exchange => exchange.operationId === operationId)) return 'exchange'
  const refund = refundsEver(order).find(refund => refund.operationId === operationId)
  if (!refund) return 'sale'
  if (refund.postponedEventId && order.lines.length === 0) return 'refund'
  if (isCalledOff(order, refund)) return refund.postponedEventId ? 'postponement' : 'cancellation'
  return isAction(stepOf(order, operationId)?.action ?? '', 'void') ? 'void' : 'refund'
}
