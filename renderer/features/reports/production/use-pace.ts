import { useMemo, useState } from 'react'
import type { ReportPage } from '#shared/reports/contract'
import { runsText } from '../../../ui/text/later'
import { columnName, columnOf } from '../rules/table'
import { rowsOf } from '../use-reports'
import { figureChart } from './figure-chart'
import { type PaceFigure, paceFigures, pacePoints, paceStatusOn } from './pace'
import type { ProductionRun } from './runs'
import type { ChosenRun } from './use-run'

const text = runsText.pace
const nameOf = (figure: PaceFigure) => columnName(columnOf('run-pace', figure))

/**
 * Provides the chart of running totals, its figure selector and a summary of the run's progress.
 * @param pages the report results for the run and for `other`
 */
export function usePace(
  { run, today, told }: ChosenRun,
  other: ProductionRun | undefined,
  pages?: ReportPage[],
) {
  const [wanted, onValue] = useState<PaceFigure>('sales')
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
