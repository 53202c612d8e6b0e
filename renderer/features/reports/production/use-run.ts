import { useMemo, useRef } from 'react'
import type { ReportQuestion } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { useChoices } from '../filter/use-choices'
import { chosenIn } from '../rules/choices'
import { daysOf } from '../rules/days'
import { useAsked } from '../use-asked'
import { rowsOf, useReports } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'
import { type ProductionRun, runOf, runsOf, usualRun } from './runs'

/** All the venue's runs, latest first, and the state of the request for them. */
export function useRuns() {
  const { day: today } = useVenueMoment()
  const listed = useReports([{ names: ['runs'], filter: daysOf('everything', today) }])
  const runs = useMemo(() => runsOf(rowsOf(listed.pages?.[0], 'runs')), [listed.pages])
  return { runs, listed, today }
}

/** The run that the URL specifies, either by production or by one of its dates. Falls back to the default run. */
export function useRun() {
  const [asked] = useAsked()
  const { runs, listed, today } = useRuns()
  const choices = useChoices()
  const always = daysOf('everything', today)
  const wanted = chosenIn(choices, asked).production?.productionId ?? asked.productionId ?? asked.eventId
  // The page keeps showing its initial production, even if another one becomes the best seller.
  const opened = useRef<string>(undefined)
  opened.current ??= usualRun(runs, today)?.productionId
  const run = runOf(runs, wanted ?? opened.current ?? '', asked.currency)
  return {
    run,
    runs,
    listed,
    today,
    productions: choices.productions,
    told: useTelling(run?.currency),
    labelOf: ({ productionId, name }: ProductionRun) => chosenIn(choices, { productionId }).label ?? name,
    /** Builds the queries for the named reports on a run. Returns none if there is no run. */
    about: (of: ProductionRun | undefined, ...names: ReportName[]): ReportQuestion[] =>
      of ? [{ names, filter: { ...always, productionId: of.productionId, currency: of.currency } }] : [],
  }
}

export type ChosenRun = ReturnType<typeof useRun>
