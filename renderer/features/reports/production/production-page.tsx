import { useMemo, useState } from 'react'
import type { ReportPage } from '#shared/reports/contract'
import { Select } from '../../../ui/select'
import { reportsText, runsText } from '../../../ui/text/later'
import { ChartCard, Legend } from '../charts/chart'
import { figureChart } from '../charts/chart-data'
import { FigureTiles } from '../figure-tiles'
import { ProductionField } from '../filter/choice-field'
import { columnName, columnOf, type ReportRow, sumOf } from '../rules/table'
import { shareText, type ValueFormatContext, valueText } from '../rules/value-text'
import { useAsked } from '../use-asked'
import { rowsOf, useReports } from '../use-reports'
import { type PaceFigure, paceFigures, pacePoints, paceStatusOn } from './pace'
import { RunFrame } from './run-frame'
import { mostAlike, ordersOf, type ProductionRun, runOf, runsBefore } from './runs'
import { type ChosenRun, useRun } from './use-run'

const text = runsText.pace

/** Shows a production's sales compared with its potential, compared with an earlier production, and by date. */
export function ProductionPage() {
  const [asked, ask] = useAsked()
  const chosen = useRun()
  const { run, runs, productions, today, told, about, labelOf } = chosen
  const earlier = useMemo(() => (run ? runsBefore(runs, run) : []), [runs, run])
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
              among={earlier}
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

const nameOf = (figure: PaceFigure) => columnName(columnOf('run-pace', figure))

/**
 * Provides the chart of running totals, its figure selector and a summary of the run's progress.
 * @param pages the report results for the run and for `other`
 */
function usePace({ run, today, told }: ChosenRun, other: ProductionRun | undefined, pages?: ReportPage[]) {
  const [picked, onValue] = useState<PaceFigure>()
  // A comparison opens on the figure that it is judged by.
  const wanted = picked ?? (other ? 'full' : 'sales')
  const isForeign = other !== undefined && other.currency !== run?.currency
  const figures = paceFigures.filter(paceFigure => !isForeign || paceFigure !== 'sales')
  const figure = figures.includes(wanted) ? wanted : 'sold'
  const { chart, latest } = useMemo(() => {
    const [own, earlier] = [run, other].map(
      (of, n) => of && { run: of, rows: rowsOf(pages?.[n], 'run-pace') },
    )
    const points = own && pages ? pacePoints(own, earlier, figure, today) : []
    return {
      chart: {
        ...figureChart('line', columnOf('run-pace', figure), points, told),
        anchor: points.findIndex(({ days }) => days === 0),
      },
      latest: points.findLast(({ value }) => value !== null),
    }
  }, [run, other, pages, figure, today, told])
  const sentences = isForeign ? [text.otherCurrency(other.currency)] : []
  if (latest && other) {
    const [now, then] = [chart.exact(latest.value ?? 0), chart.exact(latest.before ?? 0)]
    if (figure !== 'full') sentences.unshift(text.totals(nameOf(figure), now, then))
    sentences.unshift(
      paceStatusOn(latest.days, rowsOf(pages?.[0], 'run-pace'), rowsOf(pages?.[1], 'run-pace')),
    )
  }
  const options = figures.map(value => ({ value, label: nameOf(value) }))
  return { chart, sentences, field: { options, value: figure, onValue } }
}

const column = (key: string) => columnOf('run-dates', key)

/** A run's sales against its potential. @param rows the rows of the `run-dates` report */
function RunFigures({ rows, told }: { rows: readonly ReportRow[]; told: ValueFormatContext }) {
  const sum = (key: string) => sumOf(rows, column(key))
  const shareOf = (part: string, whole: string) => shareText(sum(whole) > 0 ? sum(part) / sum(whole) : 0)
  const paid = sum('sold') - sum('comps')
  const tile = (key: string, note: string, value: number | null = sum(key)) => ({
    name: columnName(column(key)),
    value: valueText(value, column(key).kind, told),
    note,
  })
  const tiles = [
    tile('sales', runsText.ofPotential(shareOf('sales', 'potential'))),
    tile('potential', runsText.onDates(rows.filter(row => row[column('capacity').at]).length)),
    tile('sold', runsText.ofPlaces(shareOf('sold', 'capacity'), sum('capacity'))),
    tile('average', runsText.withoutComps(sum('comps')), paid > 0 ? Math.round(sum('sales') / paid) : null),
  ]
  return <FigureTiles tiles={tiles} />
}
