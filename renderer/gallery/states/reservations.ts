import type { Recording } from '../recording'
import type { State } from '../state'

/** The recorded order of three seats, before it was paid. */
function unpaid({ answers }: Recording) {
  const { order } = answers['orders.view'].value
  Object.assign(order, { status: 'reserved', payments: [], reservedUntil: '2026-03-13T18:00:00.000Z' })
  Object.assign(order, { customerName: 'Tansey', settledAt: undefined, receipt: undefined })
}

const reservation = { path: '/orders/:order', change: unpaid } as const

export const reservationStates: Record<string, State> = {
  'reservation/full': { ...reservation, shows: ({ ordersText }) => ordersText.acts.fewer },
  'reservation/collect': {
    ...reservation,
    keys: ['Alt+t'],
    shows: ({ counterText }) => counterText.cashExact,
  },
  'reservation/deposit': {
    ...reservation,
    keys: ['Alt+a'],
    shows: ({ ordersText }) => ordersText.deposit.hint,
  },
  'reservation/fewer': {
    ...reservation,
    keys: ['2', 'Delete'],
    shows: ({ ordersText }) => ordersText.change.thenCosts,
  },
  'reservation/price': {
    ...reservation,
    keys: ['2', 'Alt+p'],
    shows: ({ ordersText }) => ordersText.change.thenCosts,
  },
  'reservation/part': {
    ...reservation,
    keys: ['2', 'Alt+h'],
    shows: ({ ordersText }) => ordersText.change.splitWhy,
  },
}
