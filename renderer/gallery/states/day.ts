import type { Recording } from '../recording'
import type { State } from '../state'
import { refused } from './troubles'

const day = { path: '/reports/day?period=today', role: 'manager' } as const
const bookings = { path: '/reports/bookings?period=today', role: 'manager' } as const

/** The first tray was closed 20 short, and the second is still in the till. */
const afterClosing = ({ answers, drawers, day }: Recording) => Object.assign(answers, drawers, day)

function withoutSales({ answers, day }: Recording) {
  for (const report of day['reports.read'].flatMap(page => page.reports))
    report.rows = report.name === 'owed' ? report.rows.map(([account = '']) => [account, 0]) : []
  Object.assign(answers, { ...day, ...answers, 'drawers.days': { closings: [], movements: [] } })
}

export const dayStates: Record<string, State> = {
  'day/full': {
    ...day,
    change: afterClosing,
    shows: ({ dayPageText }) => dayPageText.findings.difference.next,
  },
  'day/alone': {
    ...day,
    change(recording) {
      const days = afterClosing(recording)['drawers.days']
      days.alone = days.movements
        .filter(({ kind }) => kind === 'petty-cash')
        .map(({ day, at, by, amountMinor, currency, reason }) => ({
          operationId: 'alone',
          day,
          at,
          by,
          amountMinor,
          currency,
          reason,
        }))
    },
    shows: () => 'Milch',
  },
  'day/empty': { ...day, change: withoutSales, shows: ({ dayPageText }) => dayPageText.shifts.none },
  'day/failing': {
    ...day,
    change: afterClosing,
    answers: { 'drawers.days': refused },
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
  'bookings/full': {
    ...bookings,
    change: afterClosing,
    shows: ({ accountsText }) => accountsText.columns.rate,
  },
  'bookings/empty': { ...bookings, change: withoutSales, shows: ({ accountsText }) => accountsText.none },
  'bookings/failing': {
    ...bookings,
    change: afterClosing,
    answers: { 'reports.accounts': refused },
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
}
