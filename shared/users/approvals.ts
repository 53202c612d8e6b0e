import { folded } from '../base/folded'
import type { TicketType } from '../events/event'
import type { Order, TicketLine } from '../orders/order'
import { returnedMinor } from '../orders/order-rules'

/**
 * When a cashier needs a supervisor's approval for a step. `late`: after the time allowed for correcting a mistake.
 * `comps`: when the step gives tickets away. `gives`: when it gives tickets away or refunds money. `other-way`: when a
 * refund is paid by a different method from the one that was due.
 */
type ApprovalRule = 'never' | 'always' | 'late' | 'comps' | 'gives' | 'other-way'

/**
 * Every step that moves money or gives something away, keyed by its audit action, with the rule for when it needs a
 * supervisor's approval. A step that is not listed cannot be written. The terminal checks this table before it carries
 * out a step, and the screens check it before they request one.
 */
const approvalOf = {
  // A basket becomes an order, or a reserved order is paid.
  sale: 'comps',
  'payment-begun': 'comps',
  reservation: 'comps',
  'invoice-issued': 'comps',
  deposit: 'never',

  // Changing the price of tickets in a basket.
  'price-changed': 'always',
  comp: 'always',
  'price-restored': 'never',

  // Money is refunded, or a customer's seat goes to someone else.
  refund: 'always',
  void: 'late',
  exchange: 'gives',
  swap: 'always',
  'list-bypassed': 'always',
  'invoice-cancelled': 'always',
  /** Needs approval if the reservation has a deposit. */
  'reservation-let-go': 'gives',
  /** Needs approval if the change adds comps or leaves the deposit above the total. */
  'reservation-changed': 'gives',
  /** The amount and method were approved when the refund became due. */
  'paid-back': 'other-way',

  // These steps affect the cash expected in the drawer. Correcting a payment from cash to card lowers that amount.
  'payment-corrected': 'late',
  'tendered-corrected': 'never',
  /** The drawer is opened to change a banknote, and the reason is recorded. */
  'drawer-opened': 'never',

  // These steps record a card device's outcome. A charge that bought nothing is refunded to the same card.
  'card-asked': 'never',
  'card-charged': 'never',
  'card-replaced': 'never',
  'card-not-charged': 'never',
  'card-refund-due': 'never',
  'payment-not-charged': 'never',
  'payment-refund-due': 'never',

  // These steps give away nothing of value.
  reprint: 'never',
  'note-set': 'never',
  'reservation-extended': 'never',
  'reservation-expired': 'never',
  'reservation-cancelled': 'never',
  'reservation-lessened': 'never',
} as const satisfies Record<string, ApprovalRule>

/** A step that moves money or gives something away. */
export type StepName = keyof typeof approvalOf
export const stepNames = Object.keys(approvalOf) as [StepName, ...StepName[]]

/** The steps that a venue can allow cashiers to approve themselves when working alone. */
export const stepsAlone = [
  'refund',
  'void',
  'exchange',
  'reservation-let-go',
  'reservation-changed',
] as const satisfies StepName[]

/** The placeholder for the supervisor's username when a cashier proceeds alone. No user can have this name. */
export const nobody = ' '

/** The facts that determine whether a step needs approval. */
export interface ApprovalFacts {
  /** The number of free tickets of a type that other customers pay for. */
  comps?: number
  /** The amount refunded to the customer. */
  backMinor?: number
  /** The step comes after its time limit. */
  isLate?: boolean
  isOtherWay?: boolean
}

export function takesApproval(
  step: StepName,
  { comps = 0, backMinor = 0, isLate = false, isOtherWay = false }: ApprovalFacts = {},
): boolean {
  switch (approvalOf[step]) {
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

/** Counts the comps that still need approval. A repriced ticket has already been approved. */
export function compsIn(lines: readonly Pick<TicketLine, 'isComp' | 'priceMinor' | 'repriced'>[]): number {
  return lines.filter(({ isComp, priceMinor, repriced }) => isComp && priceMinor === 0 && !repriced).length
}

/** What a step gives away by turning `before` into `after`. Exchanging one free ticket for another does not count. */
export function givenBetween(
  before: Pick<Order, 'lines' | 'refunds'>,
  after: Pick<Order, 'lines' | 'refunds'>,
): ApprovalFacts {
  const freeIn = (lines: Order['lines']) => lines.filter(({ priceMinor }) => priceMinor === 0).length
  const more = (count: typeof freeIn) => count(after.lines) - count(before.lines)
  return {
    comps: Math.max(0, Math.min(more(compsIn), more(freeIn))),
    backMinor: returnedMinor(after) - returnedMinor(before),
  }
}

/**
 * Whether a ticket at this price is a comp, meaning that it is free while other price types are not. Price types that are
 * free to everyone eligible, such as a carer's or a small child's, are not comps.
 * @param freeToAll names of the price types that are free to everyone eligible, from the settings
 */
export function isComp(
  { priceType, prices }: { priceType: string } & Pick<TicketType, 'prices'>,
  freeToAll: readonly string[],
): boolean {
  const price = prices.find(one => one.priceType === priceType)
  if (price?.priceMinor !== 0 || prices.every(({ priceMinor }) => priceMinor === 0)) return false
  const name = folded(price.name)
  return !freeToAll.some(free => folded(free) === name)
}
