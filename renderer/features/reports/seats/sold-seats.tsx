import { useEffect, useMemo } from 'react'
import { gridIndexOf } from '../../../seat-map/grid-index'
import { PaperMap } from '../../../seat-map/paper-map'
import { showInventory, useInventory, useSeatPlan } from '../../../stores/inventory'
import { Card } from '../../../ui/card'
import { useIsPrinting } from '../../../ui/use-printing'
import { columnOf, type ReportRow } from '../rules/table'
import type { ValueFormatContext } from '../rules/value-text'
import { describeSale } from './describe'
import { salesDrawing } from './drawing'
import { SalesLegend } from './legend'
import { SalesMap } from './sales-map'
import { seatSalesOf } from './seat-sales'
import { StandingAreas } from './standing-areas'

export interface SoldSeatsProps {
  eventId: string
  /** The rows of the reports `seats` and `seats-packed`, at the same revision. */
  rows: readonly ReportRow[]
  packed: readonly ReportRow[]
  told: ValueFormatContext
}

const areaId = columnOf('seats', 'areaId').at

/** An event's seat map, coloured by when each seat was sold, with its legend. */
export function SoldSeats({ eventId, rows, packed, told }: SoldSeatsProps) {
  useEffect(() => showInventory(eventId), [eventId])
  const currency = useInventory(state =>
    state.status === 'shown' && state.eventId === eventId ? state.inventory.event.currency : undefined,
  )
  const plan = useSeatPlan()
  const grid = useMemo(() => gridIndexOf(plan), [plan])
  const sales = useMemo(() => seatSalesOf(plan, packed), [plan, packed])
  const drawing = useMemo(() => salesDrawing(sales), [sales])
  const isPrinting = useIsPrinting()
  if (currency === undefined) return <Card className="min-h-80 grow">{null}</Card>

  const isSeated = plan.count > 0
  const standing = rows.filter(row => !plan.areas.some(area => area.areaId === row[areaId]))
  const describe = (index: number) => describeSale(sales, { ...told, currency }, index)
  return (
    <Card className="min-h-80 grow overflow-hidden print:mb-4 print:break-inside-avoid print:border-0 print:shadow-none">
      <div className="flex min-h-0 grow print:block">
        {isSeated && <SalesMap {...{ plan, grid, drawing, describe }} />}
        {isSeated && isPrinting && <PaperMap {...{ plan, grid, drawing }} />}
        {!isSeated && (
          <div className="min-w-0 grow overflow-y-auto p-4">
            <StandingAreas rows={standing} />
          </div>
        )}
        <div className="grid w-60 shrink-0 content-start gap-4 overflow-y-auto border-line border-l p-4 print:border-0">
          <SalesLegend rows={rows} />
          {isSeated && standing.length > 0 && <StandingAreas rows={standing} />}
        </div>
      </div>
    </Card>
  )
}
