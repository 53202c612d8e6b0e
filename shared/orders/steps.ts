import type { Order } from './order'
import type { OrderStateName } from './order-states'

/**
 * When a cashier needs a supervisor's approval for a step. `late`: after the time allowed for correcting a mistake.
 * `comps`: when the step gives tickets away. `gives`: when it gives tickets away or refunds money. `other-way`: when a
 * refund is paid by a different method from the one that was due. Under every rule but `never`, a step also needs
 * approval if it takes back a ticket that has been admitted.
 */
type ApprovalRule = 'never' | 'always' | 'late' | 'comps' | 'gives' | 'other-way'

interface StepRule {
  /** The order states that allow the step. Absent if it acts on no existing order, or is only the result of another step. */
  from?: readonly OrderStateName[]
  /** Further states that allow the step until the order's refunds have been paid. */
  whileDue?: readonly OrderStateName[]
  approval: ApprovalRule
}

const anyState = ['paying', 'reserved', 'sold', 'released', 'void'] as const

/**
 * Every step that changes an order, moves money or gives something away. A step that is not listed cannot be written.
 * The terminal checks `from` for the step that was requested, and `approval` for the audit action that results: paying
 * for a reservation is a `sale`, but is recorded as `payment-begun` while a card is pending. The screens read the same
 * table before they offer a step.
 */
const steps = {
  // A basket becomes an order, or a reserved order is paid.
  sale: { from: ['reserved'], approval: 'comps' },
  'payment-begun': { approval: 'comps' },
  reservation: { approval: 'comps' },
  'invoice-issued': { approval: 'comps' },
  deposit: { from: ['reserved'], approval: 'never' },

  // Changing the price of tickets in a basket.
  'price-changed': { approval: 'always' },
  comp: { approval: 'always' },
  'price-restored': { approval: 'never' },

  // Money is refunded, or a customer's seat goes to someone else.
  refund: { from: ['sold'], approval: 'always' },
  void: { from: ['sold'], approval: 'late' },
  exchange: { from: ['sold'], approval: 'gives' },
  swap: { from: ['sold'], approval: 'always' },
  'list-bypassed': { approval: 'always' },
  'invoice-cancelled': { from: ['reserved'], approval: 'always' },
  /** Needs approval if the reservation has a deposit. */
  'reservation-let-go': { from: ['reserved'], approval: 'gives' },
  /** Needs approval if the change adds comps or leaves the deposit above the total. */
  'reservation-changed': { from: ['reserved'], approval: 'gives' },
  /** Cancelling the performance counts as the approval. */
  'event-refunded': { from: ['sold', 'reserved'], approval: 'never' },
  /** The amount and method were approved when the refund became due. */
  'paid-back': { from: anyState, approval: 'other-way' },
  'credit-returned': { from: ['reserved', 'sold', 'released', 'void'], approval: 'always' },

  // These steps affect the cash expected in the drawer. Correcting a payment from cash to card lowers that amount.
  'payment-corrected': { from: ['sold', 'reserved'], whileDue: ['void', 'released'], approval: 'late' },
  'tendered-corrected': { from: ['sold', 'reserved'], whileDue: ['void', 'released'], approval: 'never' },
  /** The drawer is opened to change a banknote, and the reason is recorded. */
  'drawer-opened': { approval: 'never' },

  // These steps record a card device's outcome. A charge that bought nothing is refunded to the same card.
  'card-asked': { from: ['sold'], approval: 'never' },
  'card-charged': { from: anyState, approval: 'never' },
  'card-replaced': { from: ['paying'], approval: 'never' },
  'card-not-charged': { approval: 'never' },
  'card-refund-due': { approval: 'never' },
  'payment-not-charged': { approval: 'never' },
  'payment-refund-due': { approval: 'never' },

  // These steps record what Stripe reports later.
  'refund-failed': { from: anyState, approval: 'never' },
  'payment-noted': { from: anyState, approval: 'never' },

  // These steps give away nothing of value.
  reprint: { from: ['sold'], approval: 'never' },
  'note-set': { from: anyState, approval: 'never' },
  'reservation-extended': { from: ['reserved'], approval: 'never' },
  'reservation-split': { from: ['reserved'], approval: 'never' },
  'reservation-expired': { from: ['reserved'], approval: 'never' },
  'reservation-cancelled': { approval: 'never' },
  'reservation-lessened': { approval: 'never' },
} as const satisfies Record<string, StepRule>

export type StepName = keyof typeof steps
export const stepNames = Object.keys(steps) as [StepName, ...StepName[]]

/** Whether the order's state allows the step. */
export function allows({ status, refunds }: Pick<Order, 'status' | 'refunds'>, step: StepName): boolean {
  const { from = [], whileDue = [] }: StepRule = steps[step]
  return from.includes(status) || (whileDue.includes(status) && refunds.some(one => one.status === 'due'))
}

/** The steps that a venue can allow cashiers to approve themselves when working alone. */
export const stepsAlone = [
  'refund',
  'void',
  'exchange',
  'reservation-let-go',
  'reservation-changed',
] as const satisfies StepName[]

/** The facts that determine whether a step needs approval. */
export interface ApprovalFacts {
  /** The number of free tickets of a type that other customers pay for. */
  comps?: number
  /** The amount refunded to the customer. */
  backMinor?: number
  /** The number of admitted tickets that the step takes back. */
  admitted?: number
  /** The step comes after its time limit. */
  isLate?: boolean
  isOtherWay?: boolean
}

export function takesApproval(
  step: StepName,
  { comps = 0, backMinor = 0, admitted = 0, isLate = false, isOtherWay = false }: ApprovalFacts = {},
): boolean {
  const { approval } = steps[step]
  if (admitted > 0) return approval !== 'never'
  switch (approval) {
    case 'never':
      return false
    case 'always':
      return true
    case 'late':
      return isLate
    case 'other-way':
      return isOtherWay
    case 'comps':
      return comps > 0
    case 'gives':
      return comps > 0 || backMinor > 0
  }
}
