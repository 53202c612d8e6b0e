import { useMemo } from 'react'
import { Card } from '../../../ui/card'
import { reportsText, runsText } from '../../../ui/text/later'
import { Chart } from '../charts/chart'
import { Legend } from '../charts/legend'
import { ProductionField } from '../filter/production-field'
import { useAsked } from '../use-asked'
import { rowsOf, useReports } from '../use-reports'
import { FigureField, figureName } from './figure-field'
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
  const other =
    run &&
    (asked.against === undefined
      ? mostAlike(earlier, run, today)
      : runOf(earlier, asked.against, run.currency))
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
      <Card
        title={text.title(figureName('run-pace', field.value))}
        aside={<FigureField name="run-pace" {...field} />}
        className="shrink-0 print:break-inside-avoid print:shadow-none"
      >
        <div className="px-4 py-2.5">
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
          <Chart data={chart} height={170} />
        </div>
      </Card>
    </RunFrame>
  )
}
