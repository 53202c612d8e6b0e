import type { TicketType } from './event'
import { folded } from './folded'
import type { Order, TicketLine } from './order'
import { returnedMinor } from './order-rules'

/**
 * When a cashier needs a supervisor's yes to a step. `late`: after the time in which a slip of the finger is put right;
 * `comps`: when tickets are given away with it; `gives`: then, and when money goes back.
 */
type YesWhen = 'never' | 'always' | 'late' | 'comps' | 'gives'

/**
 * Every step that moves money or gives something away, as the audit trail calls it, and when it takes a supervisor's yes.
 * A step that is not here cannot be written: the terminal looks here before it carries one out, and the screens before
 * they ask for it.
 */
const yesTo = {
  // A basket becomes an order, or what was kept is paid.
  sale: 'comps',
  'payment-begun': 'comps',
  reservation: 'comps',
  'invoice-issued': 'comps',

  // Tickets of a basket at another price.
  'price-changed': 'always',
  comp: 'always',
  'price-restored': 'never',

  // Money goes back, or a customer's seat goes to somebody else.
  refund: 'always',
  void: 'late',
  exchange: 'gives',
  swap: 'always',
  'invoice-cancelled': 'always',
  /** Whoever cancelled the event, or said what a card's device did, has said yes to it. */
  'paid-back': 'never',

  // What the drawer must hold. Cash that is booked as card is taken out of it.
  'payment-corrected': 'late',
  'tendered-corrected': 'never',
  /** Opened to give change for a note, with a reason that is written down. */
  'drawer-opened': 'never',

  // A device's last word: what was charged for nothing goes back to its card.
  'card-asked': 'never',
  'card-charged': 'never',
  'card-replaced': 'never',
  'card-not-charged': 'never',
  'card-refund-due': 'never',
  'payment-not-charged': 'never',
  'payment-refund-due': 'never',

  // Nothing is worth more after it than before.
  reprint: 'never',
  'reservation-extended': 'never',
  'reservation-let-go': 'never',
  'reservation-expired': 'never',
  'reservation-cancelled': 'never',
  'reservation-lessened': 'never',
} as const satisfies Record<string, YesWhen>

/** A step that moves money or gives something away. */
export type StepName = keyof typeof yesTo
export const stepNames = Object.keys(yesTo) as [StepName, ...StepName[]]

/** What a step gives away, as far as a yes is about it. */
export interface Given {
  /** Tickets for nothing that others pay for. */
  comps?: number
  /** Money that goes back to the customer. */
  backMinor?: number
  /** It is after its time. */
  isLate?: boolean
}

/** Whether `step` takes a supervisor's yes. */
export function takesYes(step: StepName, { comps = 0, backMinor = 0, isLate = false }: Given = {}): boolean {
  switch (yesTo[step]) {
    case 'never':
      return false
    case 'always':
      return true
    case 'late':
      return isLate
    case 'comps':
      return comps > 0
    case 'gives':
      return comps > 0 || backMinor > 0
  }
}

/** Tickets that are given away and have nobody's yes yet; one at another price has it already. */
export function compsIn(lines: readonly Pick<TicketLine, 'isComp' | 'priceMinor' | 'repriced'>[]): number {
  return lines.filter(({ isComp, priceMinor, repriced }) => isComp && priceMinor === 0 && !repriced).length
}

/** What a step gives away that makes `after` of `before`. A free ticket against another one is no further gift. */
export function givenBetween(
  before: Pick<Order, 'lines' | 'refunds'>,
  after: Pick<Order, 'lines' | 'refunds'>,
): Given {
  const freeIn = (lines: Order['lines']) => lines.filter(({ priceMinor }) => priceMinor === 0).length
  const more = (count: typeof freeIn) => count(after.lines) - count(before.lines)
  return {
    comps: Math.max(0, Math.min(more(compsIn), more(freeIn))),
    backMinor: returnedMinor(after) - returnedMinor(before),
  }
}

/**
 * Whether a ticket at this price is given away: it costs nothing where others pay, and the house does not have it free for
 * everybody it fits, as a carer's or a small child's.
 * @param freeToAll names of the price types that are, as the settings say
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
