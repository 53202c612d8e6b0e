import { dueCalledOff, isManualTicketDueBack } from '#shared/cancelling/called-off'
import { keptGoods } from '#shared/codes/goods'
import { depositedMinor } from '#shared/orders/deposits'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order, Payment } from '#shared/orders/order'
import { dueBackMinor, keptLines, openCard, withoutLines } from '#shared/orders/order-rules'
import { stateOf } from '#shared/orders/order-states'
import { canBeCorrected, canBeVoided, dueFromThirdParty } from '#shared/orders/payment-methods'
import { allows, type StepName } from '#shared/orders/steps'
import type { Chord } from '../../../ui/chord'

/** The actions that can be performed on an existing order. */
export type ActName =
  | 'collect'
  | 'part'
  | 'fewer'
  | 'more'
  | 'price'
  | 'seats'
  | 'note'
  | 'deposit'
  | 'settle'
  | 'paid-back'
  | 'money-back'
  | 'gift-card'
  | 'return-credit'
  | 'other-date'
  | 'give-up'
  | 'reprint'
  | 'exchange'
  | 'refund'
  | 'void'
  | 'correct'
  | 'tendered'
  | 'swap'
  | 'extend'
  | 'release'
  | 'cancel-invoice'

/** These actions involve choosing places, so they are performed at the counter. */
type AtCounter = 'exchange' | 'seats' | 'more'
export type FormName = Exclude<ActName, AtCounter>

/** Why this user cannot perform an action now, even though it applies to this kind of order. */
export type WhyNot =
  | { why: 'too-late'; limitMs: number }
  | { why: 'not-plain' | 'exchanged' | 'due-first' | 'only-whole' | 'over' }

/** Shortcuts used elsewhere on the order page, which actions must not use. */
export const keysBesideActs = { handOut: 'Alt+J', leave: 'Alt+Z', mail: 'Alt+M' } as const
type ActKey = Exclude<Chord, (typeof keysBesideActs)[keyof typeof keysBesideActs]>

export interface OrderAction {
  name: ActName
  key: ActKey
  whyNot?: WhyNot
}

const keys: Record<ActName, ActKey> = {
  collect: 'Alt+T',
  part: 'Alt+H',
  fewer: 'Delete',
  more: 'Alt+O',
  price: 'Alt+P',
  seats: 'Alt+X',
  note: 'Alt+N',
  deposit: 'Alt+A',
  settle: 'Alt+T',
  'paid-back': 'Alt+B',
  'money-back': 'Alt+B',
  'gift-card': 'Alt+G',
  'return-credit': 'Alt+I',
  'other-date': 'Alt+O',
  'give-up': 'Alt+L',
  exchange: 'Alt+X',
  refund: 'Alt+R',
  reprint: 'Alt+P',
  void: 'Alt+V',
  tendered: 'Alt+C',
  correct: 'Alt+W',
  swap: 'Alt+S',
  extend: 'Alt+U',
  release: 'Alt+L',
  'cancel-invoice': 'Alt+I',
}

/** The actions that an order's page can lead with, by the situation that calls for them. The most urgent come first. */
const leadsWith = {
  cardPending: ['settle'],
  calledOff: ['money-back', 'other-date', 'gift-card', 'give-up'],
  refundDue: ['paid-back'],
  unpaid: ['collect', 'deposit', 'release', 'cancel-invoice'],
  paid: ['exchange', 'refund', 'reprint'],
} satisfies Record<string, ActName[]>

/** Up to three of the order's actions to show as buttons. The rest, and any that are unavailable, go in the menu. */
export const leadingActs = (acts: readonly OrderAction[]): OrderAction[] =>
  Object.values(leadsWith)
    .flat()
    .flatMap(name => acts.find(act => act.name === name && !act.whyNot) ?? [])
    .slice(0, 3)

/** Opens the refund form in cases where `Alt+B` would refund immediately. */
export const otherWayKey: ActKey = 'Alt+K'

/**
 * The actions for the order at `nowMs`, most likely first. Actions for other kinds of order are omitted. An action that
 * is no longer possible comes with a reason. The terminal makes the final decision.
 */
export function actsOf({
  order,
  limits,
  losses,
  postponed,
  over,
  firstPayments = order.payments,
  returnableCredit = [],
  automaticCreditMinor = 0,
  nowMs,
}: Pick<
  OrderView,
  | 'order'
  | 'limits'
  | 'losses'
  | 'postponed'
  | 'over'
  | 'firstPayments'
  | 'returnableCredit'
  | 'automaticCreditMinor'
> & {
  nowMs: number
}): OrderAction[] {
  const isOwed = dueCalledOff(order).length > 0
  const calledOff = [
    isOwed && ('money-back' as const),
    losses?.some(loss => loss.mayRebook) === true && ('other-date' as const),
    (isOwed || automaticCreditMinor > 0) && dueFromThirdParty(order).length === 0 && ('gift-card' as const),
    postponed?.some(({ lines }) => lines.length > 0) === true && ('give-up' as const),
  ].filter(name => name !== false)
  const credit =
    returnableCredit.length > 0 && allows(order, 'credit-returned') ? (['return-credit'] as const) : []
  return [...calledOff, ...credit, ...namesFor(order, firstPayments)].map(name => {
    const whyNot: WhyNot | undefined =
      name === 'swap' && isAllOver({ order, over }) ? { why: 'over' } : whyNow(name, order, limits, nowMs)
    // An unpaid invoice has its own use for this action's key, but cannot be extended.
    if (name === 'return-credit' && order.invoice && order.status === 'reserved')
      return { name, key: keys.extend }
    return { name, key: isOwed && name === 'paid-back' ? otherWayKey : keys[name], ...(whyNot && { whyNot }) }
  })
}

/** Whether every ticket of the order is for a performance that is over. */
export const isAllOver = ({ order, over }: Pick<OrderView, 'order' | 'over'>): boolean =>
  over !== undefined && keptLines(order).every(line => over.some(({ eventId }) => eventId === line.eventId))

/** The actions whose step the order's state allows, and that have something to act on. */
function namesFor(order: Order, firstPayments: Order['payments']): ActName[] {
  const { invoice, lines, status } = order
  const isKept = keptLines(order).length > 0
  const hasGoods = keptGoods(order).length > 0
  const isVoidable = isKept ? canBeVoided(firstPayments) : hasGoods
  const acts: [name: ActName, step: StepName, applies: boolean][] = [
    ['settle', 'card-charged', openCard(order) !== undefined],
    ['paid-back', 'paid-back', dueBackMinor(order) > 0 && status !== 'paying'],
    ['collect', 'sale', true],
    ['deposit', 'deposit', true],
    ['cancel-invoice', 'invoice-cancelled', invoice !== undefined],
    ['part', 'reservation-split', !invoice && lines.length > 1],
    ['fewer', 'reservation-changed', !invoice && lines.length > 1],
    ['more', 'reservation-changed', !invoice],
    ['price', 'reservation-changed', !invoice],
    ['seats', 'reservation-changed', !invoice],
    // A reservation with a deposit does not expire.
    ['extend', 'reservation-extended', !invoice && depositedMinor(order) <= 0],
    ['release', 'reservation-let-go', !invoice],
    ['exchange', 'exchange', isKept],
    ['refund', 'refund', isKept || hasGoods],
    ['reprint', 'reprint', isKept],
    ['void', 'void', isVoidable || isManualTicketDueBack(order)],
    [
      'tendered',
      'tendered-corrected',
      tenderedOf(order).length > 0 && stateOf(order).keepsPlacesAs !== 'none',
    ],
    ['correct', 'payment-corrected', correctable(order).length > 0],
    ['swap', 'swap', hasSeats(order)],
    ['note', 'note-set', !order.erasedAt],
  ]
  return acts.flatMap(([name, step, applies]) => (applies && allows(order, step) ? name : []))
}

/** Whether any ticket is for a numbered seat. Other places are interchangeable, so swapping them is pointless. */
function hasSeats(order: Order): boolean {
  return keptLines(order).some(({ placeLabel, areaName }) => placeLabel !== areaName)
}

/** The deposit cannot be split, so one of the two parts must cost at least as much as the deposit. */
const canBeSplit = (order: Order) =>
  keptLines(order).some(line => withoutLines(order, [line]).totalMinor >= depositedMinor(order))

function whyNow(name: ActName, order: Order, limits: OrderView['limits'], nowMs: number): WhyNot | undefined {
  // Otherwise the customer would be paying and being refunded at the same time.
  if (['collect', 'deposit', 'more', 'part', 'price', 'seats'].includes(name) && dueBackMinor(order) > 0)
    return { why: 'due-first' }
  if (name === 'part' && !canBeSplit(order)) return { why: 'only-whole' }
  if (name === 'void' && order.exchanges) return { why: 'exchanged' }
  if (name === 'void' && order.refunds.length > 0 && !isManualTicketDueBack(order))
    return { why: 'not-plain' }
  if (name === 'correct' || name === 'tendered') {
    const meant = name === 'correct' ? correctable(order) : tenderedOf(order)
    if (inTime(meant, limits, nowMs).length === 0) return { why: 'too-late', limitMs: limits.correctWithinMs }
  }
  return undefined
}

/** Whether the time limit for correcting a sale without a supervisor has passed. Always true for a deposit. */
export function isLate(
  order: Order,
  { voidWithinMs }: Pick<OrderView['limits'], 'voidWithinMs'>,
  nowMs: number,
): boolean {
  return depositedMinor(order) > 0 || nowMs - Date.parse(order.settledAt ?? order.startedAt) > voidWithinMs
}

/** Payments that could have been recorded with the wrong method. */
export function correctable({ payments }: Order): Payment[] {
  return payments.filter(
    payment => payment.status === 'captured' && payment.amountMinor > 0 && canBeCorrected(payment),
  )
}

/** The cash payments, whose tendered amount may have been mistyped. */
export function tenderedOf(order: Order): Payment[] {
  return correctable(order).filter(({ method }) => method === 'cash')
}

/** Returns the payments that are recent enough to be corrected. */
export const inTime = (
  payments: readonly Payment[],
  { correctWithinMs }: Pick<OrderView['limits'], 'correctWithinMs'>,
  nowMs: number,
): Payment[] => payments.filter(({ at }) => nowMs - Date.parse(at) <= correctWithinMs)
