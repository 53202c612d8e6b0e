import { createContext, type ReactNode, useContext, useEffect, useMemo } from 'react'
import { useLocation } from 'wouter'
import { inOrder, useEvents } from '../../../stores/events'
import { useReportingCopy } from '../../../stores/reporting-copy'
import { terminal } from '../../../transport'
import { useLatest } from '../../../ui/use-latest'
import { type ProgrammeChoices, programmeOf } from '../rules/choices'
import { daysOf } from '../rules/days'
import { rowsOf } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'

export interface ReportFilterChoices extends ProgrammeChoices {
  types: readonly string[]
  currencies: readonly string[]
}

const Shared = createContext<ReportFilterChoices>({ events: [], productions: [], types: [], currencies: [] })

/** The available filter choices: productions with their dates, event types and currencies. */
export const useChoices = () => useContext(Shared)

const readAll = async (today: string) => {
  const [page] = await terminal.reports.read([
    { names: ['performances'], filter: daysOf('everything', today) },
  ])
  return page
}

/** A delay that lets the page's own figures load first. */
const afterPageMs = 1_500

/**
 * Caches the choices across pages, because loading five years of choices takes as long as loading a report. They are
 * refreshed on each page change and when a performance goes off sale.
 */
export function WithChoices({ children }: { children: ReactNode }) {
  const told = useTelling()
  const { day: today } = useVenueMoment()
  const [path] = useLocation()
  const offSale = useEvents(state =>
    inOrder(state)
      .flatMap(({ eventId, status, sold }) => (status === 'on-sale' ? [] : eventId + status + sold))
      .join(),
  )
  const { answer, run } = useLatest(readAll)
  useEffect(() => void run(today), [run, today])
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each page, not after each answer
  useEffect(() => {
    const timer = setTimeout(() => {
      const copy = useReportingCopy.getState()
      if (copy.phase === 'live' && copy.revision !== answer?.revision) void run(today)
    }, afterPageMs)
    return () => clearTimeout(timer)
  }, [path, offSale, answer === undefined])
  const choices = useMemo(() => {
    const programme = programmeOf(rowsOf(answer, 'performances'), told)
    const types = new Set(programme.events.map(({ type }) => type).filter(Boolean))
    return { ...programme, types: [...types].sort(), currencies: answer?.currencies ?? [] }
  }, [answer, told])
  return <Shared value={choices}>{children}</Shared>
}
