import type { Order, Payment, PaymentMethod } from '../orders/order'
import { keptLines } from '../orders/order-rules'

/** The ways in which an attempt at an exercise can fall short. */
export const misses = [
  'notOne',
  'notFour',
  'samePrice',
  'notCash',
  'notCard',
  'noChange',
  'noWheelchair',
  'noCompanion',
  'notDeclined',
  'gaveUp',
  'oneMethod',
  'notReserved',
  'noName',
  'notCollected',
  'notExchanged',
  'notRefunded',
  'allBack',
  'noGift',
  'notUndone',
] as const
export type Miss = (typeof misses)[number]

/** Assesses an order in its current state. Returns undefined if it is too early to tell. */
type ExerciseRule = (order: Order) => 'right' | Miss | undefined

const has = ({ payments }: Order, method: PaymentMethod, status: Payment['status'] = 'captured') =>
  payments.some(payment => payment.method === method && payment.status === status)

const ofSold =
  (rule: ExerciseRule): ExerciseRule =>
  order =>
    order.status === 'sold' ? rule(order) : undefined

/** The exercises that are checked against an order, in the sequence in which they are offered. */
const rules = {
  change: ofSold(order => {
    if (order.lines.length !== 1) return 'notOne'
    if (!has(order, 'cash')) return 'notCash'
    return order.payments.some(payment => (payment.tenderedMinor ?? 0) > payment.amountMinor)
      ? 'right'
      : 'noChange'
  }),
  family: ofSold(({ lines }) => {
    if (lines.length !== 4) return 'notFour'
    const prices = new Set(lines.map(line => line.priceType))
    return prices.size > 1 || lines.some(line => line.party) ? 'right' : 'samePrice'
  }),
  wheelchair: ofSold(({ lines }) => {
    const places = lines.filter(line => line.seatKind === 'wheelchair').length
    if (places === 0) return 'noWheelchair'
    return lines.length > places ? 'right' : 'noCompanion'
  }),
  declined(order) {
    const wasDeclined = has(order, 'card', 'declined')
    if (order.status !== 'sold') return order.status === 'released' && wasDeclined ? 'gaveUp' : undefined
    if (!wasDeclined) return 'notDeclined'
    return has(order, 'cash') ? 'right' : 'notCash'
  },
  split: ofSold(order => (has(order, 'cash') && has(order, 'card') ? 'right' : 'oneMethod')),
  reservation({ status, customerName }) {
    if (status === 'reserved') return customerName ? 'notCollected' : 'noName'
    if (status !== 'sold') return undefined
    // An order only has a name if it began as a reservation.
    return customerName ? 'right' : 'notReserved'
  },
  exchange({ exchanges = [], refunds }) {
    if (exchanges.length > 0) return 'right'
    return refunds.length > 0 ? 'notExchanged' : undefined
  },
  refund(order) {
    if (order.status === 'void') return 'notRefunded'
    if (!order.refunds.some(refund => refund.lines.length > 0)) return undefined
    return keptLines(order).length > 0 ? 'right' : 'allBack'
  },
  gift: ofSold(({ goods = [] }) => (goods.some(piece => piece.kind === 'gift') ? 'right' : 'noGift')),
  card: ofSold(order => (has(order, 'card') && !has(order, 'cash') ? 'right' : 'notCard')),
  undo({ status, refunds }) {
    if (status === 'void') return 'right'
    return refunds.length > 0 ? 'notUndone' : undefined
  },
} satisfies Record<string, ExerciseRule>

/** `shift` is done when the trainee closes a shift. */
export type Exercise = keyof typeof rules | 'shift'
export const exercises = [...Object.keys(rules), 'shift'] as Exercise[]

export const judge = (exercise: Exercise, order: Order): ReturnType<ExerciseRule> =>
  exercise === 'shift' ? undefined : rules[exercise](order)

/** What the performances in a training session have on sale. */
export interface TrainingEventFeatures {
  hasTwoPrices: boolean
  hasWheelchairPlace: boolean
}

/** Ten exercises that can be done in this venue. `card` and `undo` replace any that the venue does not support. */
export function exercisesFor({ hasTwoPrices, hasWheelchairPlace }: TrainingEventFeatures): Exercise[] {
  const leftOut = [hasTwoPrices ? 'card' : 'family', hasWheelchairPlace ? 'undo' : 'wheelchair']
  return exercises.filter(exercise => !leftOut.includes(exercise))
}
