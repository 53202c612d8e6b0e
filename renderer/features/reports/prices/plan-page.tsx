import { useMemo, useState } from 'react'
import { Card } from '../../../ui/card'
import { Select } from '../../../ui/select'
import { runsText } from '../../../ui/text/later'
import { FigureField, figureName } from '../production/figure-field'
import { RunFrame } from '../production/run-frame'
import { ordersOf } from '../production/runs'
import { useRun } from '../production/use-run'
import { valueText } from '../rules/value-text'
import { rowsOf, useReports } from '../use-reports'
import { RunMap } from './run-map'
import { plansOf, type RunPlan, type SeatFigure, seatFigures } from './seat-figures'

const text = runsText.plan

/** Shows a run's share sold or average price on the seating plan. Defaults to the plan that most of the dates use. */
export function PlanPage() {
  const chosen = useRun()
  const { run, told, about } = chosen
  const read = useReports(about(run, 'run-zones', 'run-seats'))
  const plans = useMemo(() => plansOf(rowsOf(read.pages?.[0], 'run-seats')), [read.pages])
  const [figure, setFigure] = useState<SeatFigure>('full')
  const [eventId, setEventId] = useState('')
  const shown = plans.find(plan => plan.eventId === eventId) ?? plans[0]
  const nameOf = ({ dates, starts }: RunPlan) => text.named(dates, valueText(starts, 'instant', told))
  return (
    <RunFrame
      name="run-zones"
      pageName="run-seats"
      {...{ chosen, read }}
      chart={undefined}
      hrefOf={([zone]) => run && ordersOf(run, { zone: String(zone) })}
      fields={
        shown &&
        plans.length > 1 && (
          <Select
            label={text.which}
            labelShown={false}
            value={shown.eventId}
            options={plans.map(plan => ({ value: plan.eventId, label: nameOf(plan) }))}
            onValue={setEventId}
          />
        )
      }
    >
      {run && shown ? (
        <Card
          title={`${text.title(figureName('run-zones', figure))} · ${nameOf(shown)}`}
          aside={<FigureField name="run-zones" figures={seatFigures} value={figure} onValue={setFigure} />}
          className="shrink-0 grow overflow-hidden print:break-inside-avoid print:shadow-none"
        >
          <RunMap {...{ run, shown, figure }} />
        </Card>
      ) : (
        <p className="py-2 text-ink-soft">{text.none}</p>
      )}
    </RunFrame>
  )
}
