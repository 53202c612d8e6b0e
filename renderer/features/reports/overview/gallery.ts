import type { ReportQuestion } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { recordedAt } from '../../../gallery/recording'
import type { GalleryState } from '../../../gallery/state'
import { eachDay, plusDays, weekdayOf } from '../rules/days'
import type { ReportRow } from '../rules/table'

const today = recordedAt.slice(0, 10)
/** Each performance's name, days to go and share sold, and an earlier production with its share at that point. */
const shows = [
  ['Glasshouse Riot', 19, 0.14, 'The Hollow Pilots', 0.41],
  ['The Salt Road', 2, 0.55, 'A Winter Crossing', 0.67],
  ['Schubert After Dark', 9, 0.48, 'Tenors of the Lee', 0.5],
  ['Night Freight', 1, 0.82, 'Slipway', 0.71],
  ['First Drafts', 33, 0.2, null, null],
] as const

/** The recording covers only one period, so these reports are made up, with lower sales in earlier periods. */
function reportsFor({ filter }: ReportQuestion): Partial<Record<ReportName, ReportRow[]>> {
  const ticketsOn = (day: string) => (filter.until < today ? 52 : 61) + ((weekdayOf(day) * 17) % 40)
  const sales = (tickets: number) => [tickets, tickets * 24_50, tickets * -50, 0, tickets * 24_00]
  const days = eachDay(filter).slice(-366)
  const run = (name: string, days: number) => [
    name,
    name,
    'Theatre',
    'EUR',
    plusDays(today, days),
    plusDays(today, days),
    1,
  ]
  return {
    overview: [sales(days.reduce((sum, day) => sum + ticketsOn(day), 0))],
    'by-day': days.map(day => [day, ...sales(ticketsOn(day))]),
    advance: [[48_212_00, 0, 48_212_00, 0, 0]],
    receivables: [
      ['school', 'St Brigid’s School', 'invoice', 'T01-R-0004', plusDays(today, -12), 12, 420_00, 420_00],
      ['choir', 'Harbour Choir', 'invoice', 'T01-R-0007', plusDays(today, 9), null, 0, 865_00],
    ],
    runs: shows.flatMap(([name, days, , other]) => [
      run(name, days).with(2, name),
      ...(other ? [run(other, days - 364).with(2, name)] : []),
    ]),
    upcoming: shows.map(([name, days, sold, other, then]) => [
      ...[
        name,
        name,
        name,
        `${plusDays(today, days)}T19:30:00.000Z`,
        days,
        sold,
        Math.round(sold * 400) * 24_50,
      ],
      ...[other, then, then && sold - then],
    ]),
  }
}

const reading = (reportsOf: typeof reportsFor) => ({
  'reports.read': (questions: ReportQuestion[]) =>
    questions.map(question => ({
      revision: Number.MAX_SAFE_INTEGER,
      at: recordedAt,
      currency: 'EUR',
      currencies: ['EUR'],
      reports: question.names.map(name => ({ name, rows: reportsOf(question)[name] ?? [] })),
    })),
})

export const overviewStates: Record<string, GalleryState> = {
  'reports/overview': {
    path: '/reports/overview',
    answers: reading(reportsFor),
    shows: ({ overviewText }) => overviewText.upcoming.behind(2),
  },
  'reports/overview-empty': {
    path: '/reports/overview',
    answers: { ...reading(() => ({})), 'reports.targets': { months: {} } },
    shows: ({ overviewText }) => overviewText.upcoming.none,
  },
}
