import { useEffect, useMemo } from 'react'
import { useLocation } from 'wouter'
import { gridIndexOf } from '../../../seat-map/grid-index'
import { PaperMap } from '../../../seat-map/paper-map'
import { areaOf } from '../../../seat-plan/plan'
import { showInventory, useInventory, useSeatPlan } from '../../../stores/inventory'
import { runsText } from '../../../ui/text/later'
import { useIsPrinting } from '../../../ui/use-printing'
import { ordersOf, type ProductionRun } from '../production/runs'
import { moneyText, shareText } from '../rules/value-text'
import { seatName } from '../seats/describe'
import { salesDrawing } from '../seats/drawing'
import { Crossed, Entry, Outline, Shaded } from '../seats/legend'
import { SalesMap } from '../seats/sales-map'
import { held, unsold } from '../seats/seat-sales'
import { figuresOn, type RunPlan, type SeatFigure, shadesOf } from './seat-figures'

const text = runsText.plan

/** One of a run's seating plans and its legend. Each seat is shaded according to the selected figure. */
export function RunMap({ run, shown, figure }: { run: ProductionRun; shown: RunPlan; figure: SeatFigure }) {
  const { eventId } = shown
  useEffect(() => showInventory(eventId), [eventId])
  const isThere = useInventory(state => state.status === 'shown' && state.eventId === eventId)
  const plan = useSeatPlan()
  const grid = useMemo(() => gridIndexOf(plan), [plan])
  const { seats, steps, condition, drawing } = useMemo(() => {
    const seats = figuresOn(plan, shown)
    const { shadeOf, steps } = shadesOf(seats, figure)
    const condition = Uint8Array.from(seats, seat =>
      seat.sold > 0 ? shadeOf(seat[figure]) : seat.dates > 0 ? unsold : held,
    )
    return { seats, steps, condition, drawing: salesDrawing({ condition }) }
  }, [plan, shown, figure])
  const isPrinting = useIsPrinting()
  const [, navigate] = useLocation()
  if (!isThere || plan.count === 0) return <div className="min-h-96" />

  const money = (minor: number) => moneyText(minor, run.currency)
  const describe = (index: number) => {
    const { sold = 0, dates = 0, average = 0 } = seats[index] ?? {}
    const facts = [
      dates > 0 ? text.sold(sold, dates) : text.unusable,
      average > 0 && text.average(money(average)),
    ]
    return { title: seatName(plan, index), state: facts.filter(Boolean).join(', ') }
  }
  const onOpen = (index: number) => {
    const seat = [eventId, areaOf(plan, index).areaId, plan.slot[index]].join(':')
    if (seats[index]?.sold) navigate(ordersOf(run, { seat }))
  }
  const rangeText = (range: number[]) =>
    [...new Set(range.map(figure === 'full' ? shareText : money))].join(' – ')
  const countOf = (wanted: number) => condition.filter(value => value === wanted).length
  return (
    <div className="flex min-h-96 grow print:block">
      <SalesMap key={eventId} {...{ plan, grid, drawing, describe, onOpen }} />
      {isPrinting && <PaperMap {...{ plan, grid, drawing }} />}
      <div className="grid w-60 shrink-0 content-start gap-3 border-line border-l p-4 print:border-0">
        <ul>
          {steps.map(step => (
            <Entry key={step.shade} name={rangeText(step.range)} places={step.seats}>
              <Shaded shade={step.shade} />
            </Entry>
          ))}
          <Entry name={text.unsold} places={countOf(unsold)}>
            <Outline />
          </Entry>
          <Entry name={text.unusable} places={countOf(held)}>
            <Crossed />
          </Entry>
        </ul>
        <p className="text-ink-faint text-meta print:hidden">{text.open}</p>
      </div>
    </div>
  )
}
