import { dayAndYear } from '../../../ui/dates'
import type { Asked } from './asked'
import type { ReportRow } from './table'
import { type Telling, valueText } from './value-text'

export interface EventChoice {
  eventId: string
  productionId: string
  name: string
  type: string
  /** The instant of the performance; empty if it was removed. */
  starts: string
  /** `starts` in words. */
  when: string
  sold: number
}

export interface ProductionChoice {
  productionId: string
  name: string
  /** Its first and last day, in words. */
  when: string
  /** Its name, with `when` if it has one date, or if another production has that name too. */
  label: string
  /** The earliest first. */
  dates: readonly EventChoice[]
}

/** The performances and the productions, each the latest first. */
export interface Programme {
  events: readonly EventChoice[]
  productions: readonly ProductionChoice[]
}

/** @param rows of the report `performances` */
export function programmeOf(rows: readonly ReportRow[], told: Telling): Programme {
  const events = rows.map(([productionId, eventId, name, starts = null, type, sold]) => ({
    productionId: String(productionId),
    eventId: String(eventId),
    name: String(name),
    type: String(type ?? ''),
    starts: String(starts ?? ''),
    when: valueText(starts, 'instant', told),
    sold: Number(sold),
  }))
  const runs = new Map<string, [EventChoice, ...EventChoice[]]>()
  for (const event of events) runs.set(event.productionId, [event, ...(runs.get(event.productionId) ?? [])])
  const names = [...runs.values()].map(([first]) => first.name)
  const dayOf = ({ starts }: EventChoice) => dayAndYear(starts, told.timeZone)
  const productions = [...runs].map(([productionId, dates]) => {
    const [first, ...later] = dates
    const { name } = first
    const last = later.at(-1)
    const when = last ? [...new Set([first, last].map(dayOf))].join(' – ') : first.when
    const isClear = last && names.indexOf(name) === names.lastIndexOf(name)
    return { productionId, name, when, label: isClear ? name : `${name}, ${when}`, dates }
  })
  return { events, productions }
}

/** The production and the date that a page is about. `label` names the narrower of the two. */
export function chosenIn({ events, productions }: Programme, asked: Asked) {
  const event = events.find(({ eventId }) => eventId === asked.eventId)
  const wanted = event?.productionId ?? asked.productionId
  const production = productions.find(({ productionId }) => productionId === wanted)
  return { event, production, label: event ? `${event.name}, ${event.when}` : production?.label }
}
