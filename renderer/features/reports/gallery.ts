import { withoutFoyer } from '../../gallery/absent-till'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { longTitle, refused } from '../../gallery/troubles'
import { audienceStates } from './audience/gallery'
import { overviewStates } from './overview/gallery'
import { receivableStates } from './receivables/gallery'
import { plusDays } from './rules/days'
import { withRun } from './statement/gallery'

const day = { path: '/reports/day?period=today', role: 'manager' } as const
const bookings = { path: '/reports/bookings?period=today', role: 'manager' } as const

/** The first tray was closed 20 short, and the second is still in the till. */
const afterClosing = ({ answers, drawers, day }: Recording) => Object.assign(answers, drawers, day)

/** The first day after a closed month, with a correction. */
function withJournal(recording: Recording) {
  const journal = [
    ['2026-02-01', 'ticketsOwed', 700, -53_50, 'performed', 'Night Freight, 2026-01-31', -3_50, '2026-01-31'],
    ['2026-02-01', 'tickets', 700, 53_50, 'performed', 'Night Freight, 2026-01-31', 3_50, '2026-01-31'],
    ['2026-02-01', 'card', null, 1_190_00, 'sale', null, 0, null],
    ['2026-02-01', 'ticketsOwed', 1_900, -1_190_00, 'sale', 'Salt Road', -190_00, null],
  ]
  afterClosing(recording)['reports.read'][0]?.reports.push(
    { name: 'journal', rows: journal },
    {
      name: 'tax',
      rows: [
        [1_900, 1_000_00, 190_00, 1_190_00, 0],
        [700, 50_00, 3_50, 53_50, 3_50],
      ],
    },
    { name: 'closed-months', rows: [['2026-01-31', '2026-02-02T09:00:00.000Z', 'Marta Reis']] },
  )
}

function withoutSales({ answers, day }: Recording) {
  for (const report of day['reports.read'].flatMap(page => page.reports))
    report.rows = report.name === 'owed' ? report.rows.map(([account = '']) => [account, 0]) : []
  Object.assign(answers, { ...day, ...answers, 'drawers.days': { closings: [], movements: [] } })
}

/** One report for each chart type, plus the reports that have text in their rows. */
const reports = {
  'by-event': '',
  'by-ticket-type': '?rows=dates',
  orders: '',
  'by-hour': '',
  'by-method': '',
  corrections: '',
  stock: '',
  production: '?productionId=salt-road',
  prices: '?productionId=salt-road',
  settlement: '?eventId=:seated',
}
const reportStates = Object.entries(reports).map(([name, filter]): [string, GalleryState] => [
  `reports/${name}`,
  { path: `/reports/${name}${filter}`, shows: ({ reportsText }) => reportsText.out.label },
])

export const states: Record<string, GalleryState> = {
  ...audienceStates,
  ...receivableStates,
  'reports/donors': {
    path: '/reports/donors',
    change: ({ reports }) =>
      reports.splice(0, reports.length, ...reports.filter(({ name }) => name !== 'donors'), {
        name: 'donors',
        rows: [['2026-03-12', 'order', 'T01-000042', 'Maura Cotter', '021 496 0000', 10_00, 25_00]],
      }),
    shows: () => 'Maura Cotter',
  },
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
  'day/left-open': {
    ...day,
    change(recording) {
      const venue = afterClosing(recording)['drawers.state']
      withoutFoyer(recording)
      venue.skippedZ = [{ from: 20, to: 20, days: [venue.today, venue.today] }]
    },
    shows: ({ leftOpenText }) => leftOpenText.skippedZ(20, 20),
  },
  'day/misdated': {
    ...day,
    change(recording) {
      const shift = { number: 40, drawer: 3, day: '2026-04-12' }
      afterClosing(recording)['drawers.days'].misdated = [shift, { ...shift, number: 39, z: 31 }]
    },
    shows: ({ dayPageText }) => dayPageText.toReport,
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
    change: withJournal,
    shows: ({ accountsText }) => accountsText.columns.rate,
  },
  'bookings/month-check': {
    ...bookings,
    path: '/reports/bookings?period=last-month',
    change(recording) {
      withJournal(recording)
      const rows = [2, 3, 9, 16, 23].map(n => [plusDays('2026-02-01', n), n * 21_50])
      recording.day['reports.read'][0]?.reports.push({ name: 'cash-without-shift', rows })
    },
    shows: ({ accountsText }) => accountsText.months.check.uncounted,
  },
  'reports/cancelled': {
    path: '/reports/by-event?rows=dates',
    change({ reports }) {
      const [eventId = '', name = '', starts = '', type = ''] =
        reports.find(report => report.name === 'by-event')?.rows[1] ?? []
      reports.unshift({
        name: 'performances',
        rows: [['run', eventId, name, starts, type, 0, 'date-cancelled', 83]],
      })
    },
    shows: ({ booksText }) => booksText.headings.cancelled,
  },
  'bookings/tax': {
    ...bookings,
    path: '/reports/tax',
    change: withJournal,
    shows: ({ booksText }) => booksText.headings.correctedTax,
  },
  'bookings/added-tax': {
    ...bookings,
    path: '/reports/tax',
    change: recording =>
      afterClosing(recording)['reports.read'][0]?.reports.unshift({
        name: 'added-tax',
        rows: [
          ['Minnesota', '6.875%', 12_040_00, 1_290_00, 827_75],
          ['Duluth', '3%', 11_200_00, 1_200_00, 336_00],
        ],
      }),
    shows: ({ booksText }) => booksText.headings.exempt,
  },
  'bookings/empty': { ...bookings, change: withoutSales, shows: ({ accountsText }) => accountsText.none },
  'bookings/failing': {
    ...bookings,
    change: afterClosing,
    answers: { 'reports.accounts': refused },
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
  ...overviewStates,
  ...Object.fromEntries(reportStates),
  'reports/by-channel': {
    path: '/reports/by-channel',
    change: ({ reports }) =>
      reports.unshift({
        name: 'by-channel',
        rows: [
          ['online', 'channel-online', 1_412, 41_230_00, -380_00, 0, 40_850_00, 615_00],
          ['counter', 'channel-counter', 1_096, 29_104_50, -512_00, 0, 28_592_50, 890_50],
          ['kiosk', 'channel-kiosk', 143, 3_320_00, 0, 0, 3_320_00, 0],
        ],
      }),
    shows: ({ booksText }) => booksText.values['channel-online'] ?? '',
  },
  'reports/statement': {
    path: '/reports/statement?productionId=run',
    change: withRun,
    shows: ({ statementText }) => statementText.terms.missing,
  },
  'reports/empty': { path: '/reports/due-back', shows: ({ reportsText }) => reportsText.none.dueBack.title },
  'reports/empty-choice': {
    path: '/reports/due-back?eventType=Talk',
    shows: ({ reportsText }) => reportsText.empty.wholeHouse,
  },
  'reports/failing': {
    path: '/reports/overview',
    answers: { 'reports.state': { phase: 'failed', problem: 'ENOSPC' } },
    shows: ({ reportsText }) => reportsText.copy.failed,
  },
  'reports/long-names': {
    path: '/reports/by-event',
    names: { 'Night Freight': longTitle },
    shows: () => longTitle,
  },
  'sales-query/empty': { path: '/admin/sales', shows: () => 'paid_minor' },
}
