import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Order, OrderStep, Payment, Refund } from '#shared/orders/order'

/** Money that changed hands (including rounding) or was reassigned to another method. Negative if it was paid out. */
interface MoneyEntry {
  shift: ShiftMark | undefined
  method: string
  minor: number
}

/** All of an order's money movements, each assigned to the shift in which it took place. */
export function moneyEntries(order: Order): MoneyEntry[] {
  const { payments, refunds, steps = [] } = order
  // A lost sale's takings appear in a Z report only if the sale was recovered into its shift.
  const [first] = steps
  // Earlier releases did not list the receipts.
  const isAllUnbooked = first?.action === 'brought-back' && !first.shift && !first.unbooked
  const isKnown = ({ at, receipt = '' }: Payment | Refund) =>
    !steps.some(step => step.unbooked?.includes(receipt)) &&
    (!isAllUnbooked || steps.some(step => step.at === at))
  const taken = payments.filter(({ status }) => status !== 'pending' && status !== 'declined')
  return [
    ...taken.filter(isKnown).map(payment => entry(payment.corrected?.[0] ?? payment, payment.amountMinor)),
    ...taken.flatMap(payment => [...corrections(payment, steps), ...paidBack(payment, order)]),
    ...refunds
      .filter(refund => refund.status !== 'due' && isKnown(refund))
      .map(refund => undone(entry(refund, refund.amountMinor))),
  ]
}

const entry = (
  { shift, method, roundingMinor = 0 }: Pick<Payment, 'shift' | 'method' | 'roundingMinor'>,
  amountMinor: number,
): MoneyEntry => ({ shift, method, minor: amountMinor + roundingMinor })

const undone = (entry: MoneyEntry): MoneyEntry => ({ ...entry, minor: -entry.minor })

/** Each correction moves the payment from one method to the next, and belongs to the shift in which it was made. */
function corrections(payment: Payment, steps: readonly OrderStep[]): MoneyEntry[] {
  const { corrected = [], amountMinor } = payment
  return corrected.flatMap((before, n) => {
    const shift = steps.find(({ operationId }) => operationId === before.operationId)?.shift
    const after = corrected[n + 1] ?? payment
    return [undone(entry({ ...before, shift }, amountMinor)), entry({ ...after, shift }, amountMinor)]
  })
}

/**
 * The step that refunded a charge that paid for nothing. An order without entries does not record it, so the first
 * `paid-back` step after the charge's own step counts.
 */
export function paidBackIn(payment: Payment, { entries, steps = [] }: Order): OrderStep | undefined {
  const payout = entries?.find(({ refund, to }) => refund === payment.paymentId && to === 'refunded')
  if (payout) return steps.find(({ operationId }) => operationId === payout.step)
  const asked = steps.findIndex(({ operationId }) => payment.paymentId.startsWith(`${operationId}.`))
  return steps.find(({ action }, n) => n > asked && action === 'paid-back')
}

function paidBack(payment: Payment, order: Order): MoneyEntry[] {
  if (payment.status !== 'refunded') return []
  const shift = paidBackIn(payment, order)?.shift
  return [undone(entry({ ...payment, shift }, payment.amountMinor))]
}
