import { folded } from '../base/folded'
import type { TicketType } from '../events/event'
import type { Order, TicketLine } from '../orders/order'
import { returnedMinor } from '../orders/order-rules'

/**
 * When a cashier needs a supervisor's approval for a step. `late`: after the time allowed for correcting a slip;
 * `comps`: when the step gives tickets away; `gives`: when it gives tickets away or returns money; `other-way`: when
 * money goes back by another method than it was due by.
 */
type ApprovalRule = 'never' | 'always' | 'late' | 'comps' | 'gives' | 'other-way'

/**
 * Every step that moves money or gives something away, by its audit action, and when it needs a supervisor's approval.
 * A step that is not listed cannot be written. The terminal checks this table before it carries out a step, and the
 * screens before they request one.
 */
const approvalOf = {
  // A basket becomes an order, or a reserved order is paid.
  sale: 'comps',
  'payment-begun': 'comps',
  reservation: 'comps',
  'invoice-issued': 'comps',
  deposit: 'never',

  // Tickets of a basket at another price.
  'price-changed': 'always',
  comp: 'always',
  'price-restored': 'never',

  // Money goes back, or a customer's seat goes to somebody else.
  refund: 'always',
  void: 'late',
  exchange: 'gives',
  swap: 'always',
  'list-bypassed': 'always',
  'invoice-cancelled': 'always',
  /** With a deposit on it. */
  'reservation-let-go': 'gives',
  /** It adds comps, or a deposit becomes too large. */
  'reservation-changed': 'gives',
  /** The sum and its method were approved when the money became due. */
  'paid-back': 'other-way',

  // These affect the cash expected in the drawer: rebooking cash as card lowers it.
  'payment-corrected': 'late',
  'tendered-corrected': 'never',
  /** Opened to give change for a note, with a reason that is written down. */
  'drawer-opened': 'never',

  // A card device's outcome. A charge that bought nothing goes back to the same card.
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

/** The steps that a venue may let a cashier approve herself when she works alone. */
export const stepsAlone = [
  'refund',
  'void',
  'exchange',
  'reservation-let-go',
  'reservation-changed',
] as const satisfies StepName[]

/** Stands for the supervisor's username where a cashier goes on alone. No user can have it. */
export const nobody = ' '

/** The facts about a step that decide whether it needs an approval. */
export interface ApprovalFacts {
  /** Free tickets of a kind that others pay for. */
  comps?: number
  /** Money that goes back to the customer. */
  backMinor?: number
  /** The step comes after its time limit. */
  isLate?: boolean
  isOtherWay?: boolean
}

/** Whether `step` needs a supervisor's approval. */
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

/** Counts the comps that still need an approval; a repriced ticket already has one. */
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
 * Whether a ticket at this price is a comp: it is free while other price types pay, and it is not one that everybody
 * eligible gets free, such as a carer's or a small child's.
 * @param freeToAll names of the price types that are free to everybody eligible, from the settings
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
