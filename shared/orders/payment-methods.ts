import type { Account } from '../reports/accounts'
import type { BuiltInMethod, Order, OwnMethodId, Payment, Refund } from './order'

/** Everything that differs between payment methods. Other code asks for a trait, so a new method needs only a row. */
interface MethodTraits {
  /** The account that the money is booked to. */
  account: Account | OwnMethodId
  /** What the customer hands over goes into the drawer, and is counted with it. */
  isInDrawer?: true
  /** Only the cashier vouches for the method, so it can be corrected to another such method. */
  isCorrectable?: true
  /** The venue receives nothing: the payment redeems credit, or records what somebody else received. */
  bringsNoMoney?: true
  /** How the venue refunds the payment. Absent if the venue does not know how the customer paid, so the cashier chooses. */
  refundTo?: 'cash' | 'card' | 'transfer' | 'gift' | OwnMethodId
  /** A refund is made away from the till, so it stays due until someone confirms it. */
  isRefundedByHand?: true
  /** Set if a third party holds the money: the refund method that records a refund paid by that party. */
  refundedBy?: 'agency'
  /** The payment did not pass through a till. It has no receipt or time of day, and its sale cannot be voided. */
  isExternal?: true
  /** The sale is in another system's accounts, so the venue books only a deposit. */
  isBookedAlready?: true
}

export const paymentMethods: Record<BuiltInMethod, MethodTraits> = {
  cash: { account: 'cash', isInDrawer: true, isCorrectable: true, refundTo: 'cash' },
  card: { account: 'card', isCorrectable: true, refundTo: 'card' },
  transfer: { account: 'bank', refundTo: 'transfer' },
  invoice: { account: 'otherMoney', refundTo: 'cash' },
  other: { account: 'otherMoney', refundTo: 'cash' },
  gift: { account: 'giftsOwed', bringsNoMoney: true, refundTo: 'gift' },
  voucher: { account: 'otherMoney', bringsNoMoney: true, refundTo: 'cash' },
  donation: { account: 'donations', bringsNoMoney: true, refundTo: 'cash' },
  agency: { account: 'agencies', bringsNoMoney: true, isExternal: true, refundedBy: 'agency' },
  before: { account: 'otherMoney', bringsNoMoney: true, isExternal: true, isBookedAlready: true },
}

type HasMethod = { method: string } & Pick<Payment, 'refundTo' | 'stripe'>

export const isOwnMethod = (method: string): method is OwnMethodId => method.startsWith('own:')

export const hasOwnMethod = <Money extends HasMethod>(
  money: Money,
): money is Money & { method: OwnMethodId } => isOwnMethod(money.method)

/** The traits of a payment's or refund's method. A method from a later release has those of `other`. */
export const traitsOf = ({ method, refundTo }: HasMethod): MethodTraits =>
  isOwnMethod(method)
    ? {
        account: method,
        isInDrawer: true,
        isCorrectable: true,
        refundTo: refundTo ?? method,
        isRefundedByHand: true,
      }
    : (paymentMethods[method as BuiltInMethod] ?? paymentMethods.other)

/** Whether a refund by `method` takes this payment back the way it came, or by the route that it recorded. */
export const isRefundedBy = (payment: HasMethod, method: string): boolean =>
  payment.method === method || payment.refundTo === method

/** Stripe vouches for its own payments, so their method cannot have been recorded wrongly. */
export const canBeCorrected = (payment: Payment): boolean =>
  traitsOf(payment).isCorrectable === true && !payment.stripe && !payment.isCreditTakenBack

export const canBeVoided = (payments: readonly HasMethod[]): boolean =>
  !payments.some(payment => traitsOf(payment).isExternal)

export const mustChooseRefund = (payments: readonly HasMethod[]): boolean =>
  payments.some(payment => !traitsOf(payment).refundTo)

/** Whether the money is held, or refunded, by a third party. */
export const isThirdParty = (money: HasMethod): boolean => traitsOf(money).refundedBy !== undefined

export const thirdPartyMinor = (money: readonly (HasMethod & { amountMinor: number })[]): number =>
  money.filter(isThirdParty).reduce((all, { amountMinor }) => all + amountMinor, 0)

/** What a third party has taken for an order, less what it has refunded. */
export const heldByThirdPartyMinor = ({ payments, refunds }: Order): number =>
  thirdPartyMinor(payments) - thirdPartyMinor(refunds.filter(refund => refund.status !== 'due'))

/** The refund method of the third party that still holds some of the order's money, if there is one. */
export const thirdPartyOf = (order: Order): MethodTraits['refundedBy'] =>
  heldByThirdPartyMinor(order) > 0
    ? order.payments.map(traitsOf).find(is => is.refundedBy)?.refundedBy
    : undefined

export const dueFromThirdParty = ({ refunds }: Pick<Order, 'refunds'>): Refund[] =>
  refunds.filter(refund => refund.status === 'due' && isThirdParty(refund))

type Owed = Pick<Refund, 'method' | 'dueBy' | 'cameBefore'>

/** The fields that record a refund due for this payment. `owedBy` reads them. */
export function owedFor(payment: HasMethod) {
  if (payment.stripe) return { method: 'card' as const, stripe: payment.stripe }
  const { refundTo, refundedBy } = traitsOf(payment)
  const method = refundedBy ?? refundTo
  return method ? { method } : { method: 'cash' as const, cameBefore: true }
}

/** The payment method that a refund was due to, regardless of how it was eventually paid. */
export const owedBy = ({ dueBy, method, cameBefore }: Owed) => (cameBefore ? 'before' : (dueBy ?? method))

/** The method for a refund due. Undefined if nobody knows it. */
export const dueWay = ({ method, cameBefore }: Owed) => (cameBefore ? undefined : method)
