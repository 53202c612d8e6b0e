import { useEffect, useMemo } from 'react'
import { terminal } from '../../../transport'
import { useLatest } from '../../../ui/use-latest'
import { daysOf } from '../rules/days'
import { columnOf } from '../rules/table'
import { valueText } from '../rules/value-text'
import { useTelling } from '../use-house'
import { rowsOf } from '../use-reports'

const [eventId, event, starts, type] = ['eventId', 'event', 'starts', 'type'].map(
  key => columnOf('by-event', key).at,
) as [number, number, number, number]

/** An event that has sold tickets. */
export interface EventChoice {
  eventId: string
  name: string
  type: string
  /** The instant of the performance. */
  starts: string
  /** `starts` in words, to tell performances with the same name apart. */
  when: string
}

export interface Choices {
  /** The latest first. */
  events: readonly EventChoice[]
  types: readonly string[]
  currencies: readonly string[]
}

const readAll = async (today: string, currency: string | undefined) => {
  const filter = { ...daysOf('everything', today), ...(currency && { currency }) }
  const [page] = await terminal.reports.read([{ names: ['by-event'], filter }])
  return page
}

/** What there is to choose from: every event that has sold a ticket, the latest first, and their types. */
export function useChoices(today: string, currency: string | undefined): Choices {
  const told = useTelling()
  const { answer, run } = useLatest(readAll)
  useEffect(() => void run(today, currency), [run, today, currency])
  return useMemo(() => {
    const rows = [...rowsOf(answer, 'by-event')].sort((one, other) =>
      String(other[starts]).localeCompare(String(one[starts])),
    )
    const events: EventChoice[] = rows.map(row => ({
      eventId: String(row[eventId]),
      name: String(row[event]),
      type: String(row[type]),
      starts: String(row[starts]),
      when: valueText(row[starts] ?? null, 'instant', told),
    }))
    const types = new Set(rows.flatMap(row => (row[type] == null ? [] : [String(row[type])])))
    return { events, types: [...types].sort(), currencies: answer?.currencies ?? [] }
  }, [answer, told])
}
