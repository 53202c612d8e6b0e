import { useMemo } from 'react'
import { Select } from '../../../ui/select'
import { reportsText, runsText } from '../../../ui/text/later'
import { ChartCard } from '../charts/chart-card'
import { Legend } from '../charts/legend'
import { ProductionField } from '../filter/production-field'
import { useAsked } from '../use-asked'
import { rowsOf, useReports } from '../use-reports'
import type { PaceFigure } from './pace'
import { RunFigures } from './run-figures'
import { RunFrame } from './run-frame'
import { mostAlike, ordersOf, runOf, runsBefore } from './runs'
import { usePace } from './use-pace'
import { useRun } from './use-run'

const text = runsText.pace

/** Shows a production's sales compared with its potential, compared with an earlier production, and by date. */
export function ProductionPage() {
  const [asked, ask] = useAsked()
  const chosen = useRun()
  const { run, runs, productions, today, told, about, labelOf } = chosen
  const earlier = useMemo(() => (run ? runsBefore(runs, run) : []), [runs, run])
  const offered = useMemo(() => {
    const ids = new Set(earlier.map(run => run.productionId))
    return productions.filter(production => ids.has(production.productionId))
  }, [earlier, productions])
  // A saved address may name one of the other production's dates.
  const against =
    productions.find(({ dates }) => dates.some(date => date.eventId === asked.against))?.productionId ??
    asked.against
  const other =
    run && (against === undefined ? mostAlike(earlier, run, today) : runOf(earlier, against, run.currency))
  const read = useReports([...about(run, 'run-dates', 'run-pace'), ...about(other, 'run-pace')])
  const { chart, sentences, field } = usePace(chosen, other, read.pages)
  const legend = run && other && { now: labelOf(run), before: labelOf(other) }
  return (
    <RunFrame
      name="run-dates"
      {...{ chosen, read, chart, legend }}
      hrefOf={([eventId]) => run && ordersOf(run, { eventId: String(eventId) })}
      fields={
        earlier.length > 0 && (
          <>
            <span className="px-1 text-ink-soft">{text.against}</span>
            <ProductionField
              label={reportsText.filter.against}
              none={text.noComparison}
              productions={offered}
              productionId={other?.productionId}
              onProduction={(against = '') =>
                run && ask({ ...asked, productionId: run.productionId, against })
              }
            />
          </>
        )
      }
    >
      <RunFigures rows={rowsOf(read.pages?.[0], 'run-dates')} told={told} />
      <ChartCard
        chart={chart}
        aside={
          <div className="print:hidden">
            <Select<PaceFigure> label={runsText.figure} labelShown={false} size="small" {...field} />
          </div>
        }
        note={
          <div className="flex flex-wrap items-center justify-between gap-x-4">
            <p>
              {earlier.length === 0
                ? text.isFirst
                : other || asked.against === ''
                  ? sentences.join(' ')
                  : text.noneAlike}
            </p>
            {legend && <Legend {...legend} />}
          </div>
        }
      />
    </RunFrame>
  )
}
