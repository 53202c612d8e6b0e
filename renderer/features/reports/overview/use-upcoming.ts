import { useMemo, useState } from 'react'
import { z } from 'zod'
import { upcomingDays } from '#shared/reports/run-reports'
import { recalled } from '../../../sale/till-store'
import { mostAlike, type ProductionRun, runOf, runsBefore } from '../production/runs'
import { useRuns } from '../production/use-run'
import { filterOf, type ReportSelection } from '../rules/asked'
import { plusDays } from '../rules/days'
import { useReports } from '../use-reports'

const storageName = 'ticketcd.reports.comparisons'
/** The production that the manager has chosen to compare each production with. An empty string means none. */
const chosenComparisons = z.record(z.string(), z.string())

export type Upcoming = ReturnType<typeof useUpcoming>

/** The manager's choice if it is still valid, or else the production that the production page proposes. */
function comparableWith(
  runs: ProductionRun[],
  run: ProductionRun,
  chosen: string | undefined,
  today: string,
) {
  if (chosen === '') return undefined
  const earlier = runsBefore(runs, run)
  return (chosen && runOf(earlier, chosen, run.currency)) || mostAlike(earlier, run, today)
}

/** Loads the next six weeks' performances, each compared with an earlier production. */
export function useUpcoming(asked: ReportSelection) {
  const [chosen, setChosen] = useState(() => recalled(localStorage, storageName, chosenComparisons) ?? {})
  const { runs, listed, today } = useRuns()
  const against = useMemo(
    () =>
      Object.fromEntries(
        runs
          .filter(run => run.lastNight >= today && run.firstNight < plusDays(today, upcomingDays))
          .flatMap(run => {
            const other = comparableWith(runs, run, chosen[run.productionId], today)
            return other ? [[run.productionId, other.productionId]] : []
          }),
      ),
    [runs, chosen, today],
  )
  const filter = { ...filterOf({ ...asked, period: 'today' }, 'today', today), against }
  const { pages, state, again } = useReports(listed.pages ? [{ names: ['upcoming'], filter }] : [])
  return {
    page: pages?.[0],
    state: listed.pages ? state : listed.state,
    again() {
      listed.again()
      again()
    },
    runs,
    against,
    chosen,
    /** @param otherId an empty string for no comparison, or undefined to return to the proposed production */
    choose(productionId: string, otherId: string | undefined) {
      const { [productionId]: _replaced, ...others } = chosen
      const next = otherId === undefined ? others : { ...others, [productionId]: otherId }
      localStorage.setItem(storageName, JSON.stringify(next))
      setChosen(next)
    },
  }
}
