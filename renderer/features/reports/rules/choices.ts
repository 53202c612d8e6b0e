import { usualName } from '#shared/events/production-of'
import { columnsOf, type ReportName } from '#shared/reports/reports'
import { dayAndYear } from '../../../ui/dates'
import { booksText } from '../../../ui/text/later'
import type { ReportSelection } from './asked'
import type { ReportRow } from './table'
import { type ValueFormatContext, valueText } from './value-text'

export interface EventChoice {
  eventId: string
  productionId: string
  name: string
  type: string
  /** The performance's start time. Empty if the performance was removed. */
  starts: string
  /** `starts` formatted for display, with `mark`. */
  when: string
  sold: number
  /** A label if the performance is cancelled, closed or a draft. */
  mark?: string | undefined
  /** The number of tickets returned by the cancellation. Set only for a cancelled date. */
  takenBack?: number
}

export interface ProductionChoice {
  productionId: string
  name: string
  /** The production's first and last day, formatted for display. */
  when: string
  /** The production's name, plus `when` if it has only one date or another production has the same name. */
  label: string
  /** Earliest first. */
  dates: readonly EventChoice[]
}

/** The performances and the productions, both sorted latest first. */
export interface ProgrammeChoices {
  events: readonly EventChoice[]
  productions: readonly ProductionChoice[]
}

export const marked = (text: string, mark: string | undefined) => (mark ? `${text} · ${mark}` : text)

/** A group of dates has a status label only if all the dates have the same status. */
const markOfAll = (dates: readonly EventChoice[]) =>
  dates.every(({ mark }) => mark === dates[0]?.mark) ? dates[0]?.mark : undefined

/** Finds the status label for a report row from its date or production. Reports with their own status column need none. */
export function marksIn(name: ReportName, { events, productions }: ProgrammeChoices) {
  const at = (wanted: string) => columnsOf(name).findIndex(({ key }) => key === wanted)
  const [idAt, marks] =
    at('eventId') < 0
      ? [
          at('productionId'),
          new Map(productions.map(production => [production.productionId, markOfAll(production.dates)])),
        ]
      : [at('eventId'), new Map(events.map(event => [event.eventId, event.mark]))]
  if (at('status') >= 0) marks.clear()
  return (row: ReportRow) => marks.get(String(row[idAt]))
}

/** @param rows the rows of the `performances` report */
export function programmeOf(rows: readonly ReportRow[], told: ValueFormatContext): ProgrammeChoices {
  const events = rows.map(([productionId, eventId, name, starts = null, type, sold, status, takenBack]) => ({
    productionId: String(productionId),
    eventId: String(eventId),
    name: String(name),
    type: String(type ?? ''),
    starts: String(starts ?? ''),
    when: marked(valueText(starts, 'instant', told), booksText.values[String(status)]),
    mark: booksText.values[String(status)],
    ...(status === 'date-cancelled' && { takenBack: Number(takenBack) }),
    sold: Number(sold),
  }))
  const runs = new Map<string, [EventChoice, ...EventChoice[]]>()
  for (const event of events) runs.set(event.productionId, [event, ...(runs.get(event.productionId) ?? [])])
  const names = [...runs.values()].map(usualName)
  const dayOf = ({ starts }: EventChoice) => dayAndYear(starts, told.timeZone)
  const productions = [...runs].map(([productionId, dates]) => {
    const [first, ...later] = dates
    const name = usualName(dates)
    const last = later.at(-1)
    const when = last
      ? marked([...new Set([first, last].map(dayOf))].join(' – '), markOfAll(dates))
      : first.when
    const isClear = last && names.indexOf(name) === names.lastIndexOf(name)
    return {
      productionId,
      name,
      when,
      label: isClear ? marked(name, markOfAll(dates)) : `${name}, ${when}`,
      dates,
    }
  })
  return { events, productions }
}

/** The production and date selected for a page. `label` describes the more specific of the two. */
export function chosenIn({ events, productions }: ProgrammeChoices, asked: ReportSelection) {
  const event = events.find(({ eventId }) => eventId === asked.eventId)
  const wanted = event?.productionId ?? asked.productionId
  const production = productions.find(({ productionId }) => productionId === wanted)
  return { event, production, label: event ? `${event.name}, ${event.when}` : production?.label }
}
