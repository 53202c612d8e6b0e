import { amountOf } from '#shared/drawers/figures'
import { takenIn } from '#shared/drawers/loose-cash'
import type { Movement } from '#shared/drawers/movement'
import {
  changedSettlements,
  lineOf,
  type Settlement,
  type SettlementLine,
  settlementsByEvent,
  sumOf,
} from '#shared/drawers/settlement'
import type { ReportPage } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { named } from '../../../ui/text'
import { pathOf } from '../pages'
import { addressOf } from '../rules/asked'
import { type BusinessDaySettings, type Days, venueMoment } from '../rules/days'
import { dayText, moneyText } from '../rules/value-text'

export const checkedReports = ['cash-without-shift', 'statement-dates', 'owed'] satisfies ReportName[]

/** The data for the days that a manager is about to close. */
export interface OpenDays {
  days: Days
  venue: BusinessDaySettings
  /** The `checkedReports` of each currency. */
  pages: readonly Pick<ReportPage, 'currency' | 'reports'>[]
  /** The day of each shift that is still open, and of each item awaiting approval. */
  unclosed: readonly string[]
  unapproved: readonly string[]
  movements: readonly Movement[]
  settlements: readonly Settlement[]
  events: readonly { eventId: string; productionId: string }[]
}

/** One kind of unfinished work, with links to the pages where it can be resolved. */
export interface OpenPoint {
  kind: 'unclosed' | 'uncounted' | 'unapproved' | 'unsettled' | 'due'
  links: { label: string; href: string }[]
  /** The total across all links, per currency. */
  sum?: string
}

type OpenDayPage = OpenDays['pages'][number]
const rowsIn = ({ reports }: OpenDayPage, name: (typeof checkedReports)[number]) =>
  reports.find(report => report.name === name)?.rows ?? []
const dayPath = (day: string, currency?: string) =>
  addressOf(pathOf('day'), { period: { from: day, until: day }, ...(currency && { currency }) })

/** The unfinished work in these days, most urgent first. */
export function openPointsOf(open: OpenDays): OpenPoint[] {
  const toDays = (days: readonly string[]) =>
    [...new Set(days)]
      .filter(day => day <= open.days.until)
      .sort()
      .map(day => ({ label: dayText(day), href: dayPath(day) }))
  const cash = open.pages.map(page => uncounted(page, open)).filter(({ links }) => links.length > 0)
  const points: OpenPoint[] = [
    { kind: 'unclosed', links: toDays(open.unclosed) },
    {
      kind: 'uncounted',
      links: cash.flatMap(point => point.links),
      sum: cash.map(point => point.sum).join(', '),
    },
    { kind: 'unapproved', links: toDays(open.unapproved) },
    { kind: 'unsettled', links: open.pages.flatMap(page => unsettled(page, open)) },
    { kind: 'due', links: open.pages.flatMap(due) },
  ]
  return points.filter(({ links }) => links.length > 0)
}

function uncounted(page: OpenDayPage, { movements }: OpenDays) {
  const { currency } = page
  const links = rowsIn(page, 'cash-without-shift').flatMap(([on, taken]) => {
    const day = String(on)
    const counted = takenIn(
      movements.filter(movement => movement.day === day && movement.currency === currency),
    )
    const minor = Number(taken) - amountOf(counted)
    return minor === 0
      ? []
      : { label: `${dayText(day)}: ${moneyText(minor, currency)}`, href: dayPath(day, currency), minor }
  })
  return { links, sum: moneyText(sumOf(links, 'minor'), currency) }
}

/** A performance without a promoter is the venue's own and needs no settlement. */
function unsettled(page: OpenDayPage, { days, venue, settlements, events }: OpenDays) {
  const { currency } = page
  const lines = rowsIn(page, 'statement-dates').map(lineOf)
  const settled = settlementsByEvent(settlements, currency)
  const changed = changedSettlements(settlements, lines, currency)
  const waits = ({ eventId, presenter, gross }: SettlementLine) => {
    const own = settled.get(eventId)
    return own ? changed.has(own.number) : presenter && gross !== 0
  }
  const isInDays = ({ starts }: SettlementLine) => {
    const day = starts && venueMoment(Date.parse(starts), venue).day
    return day && days.from <= day && day <= days.until
  }
  const productions = new Map(events.map(event => [event.eventId, event.productionId]))
  const names = new Map(
    lines
      .filter(waits)
      .filter(isInDays)
      .map(({ event, eventId }) => [productions.get(eventId) ?? eventId, named(event)]),
  )
  return [...names].map(([productionId, label]) => ({
    label,
    href: addressOf(pathOf('statement'), { currency, productionId }),
  }))
}

function due(page: OpenDayPage) {
  const { currency } = page
  return rowsIn(page, 'owed')
    .filter(([account, minor]) => account === 'dueBack' && minor)
    .map(([, minor]) => ({
      label: moneyText(Number(minor), currency),
      href: addressOf(pathOf('due-back'), { currency }),
    }))
}
