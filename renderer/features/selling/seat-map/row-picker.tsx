import { memo, useMemo } from 'react'
import type { SeatPlan } from '../../../seat-plan/plan'
import { counterText, mapText, named } from '../../../ui/text'

/** Visible only with keyboard focus. Lists one section's rows at a time, since a large venue has thousands. */
export const RowPicker = memo(function RowPicker({
  plan,
  row,
  onRow,
}: {
  plan: SeatPlan
  row: number
  onRow: (row: number) => void
}) {
  const area = plan.rows[row]?.area ?? 0
  const rows = useMemo(
    () => plan.rows.flatMap((row, index) => (row.area === area ? [{ label: row.label, index }] : [])),
    [plan, area],
  )
  const toSection = (section: number) => onRow(plan.rows.findIndex(row => row.area === section))
  return (
    <div className="sr-only focus-within:not-sr-only focus-within:absolute focus-within:top-2 focus-within:left-3 focus-within:z-1 focus-within:flex focus-within:gap-2 focus-within:rounded-control focus-within:bg-surface focus-within:p-2 focus-within:shadow-floating">
      <label>
        {mapText.goToSection}{' '}
        <select value={area} onChange={event => toSection(Number(event.target.value))} className="h-7">
          {plan.areas.map(({ areaId, name }, index) => (
            <option key={areaId} value={index}>
              {named(name)}
            </option>
          ))}
        </select>
      </label>
      <label>
        {counterText.goToRow}{' '}
        <select value={row} onChange={event => onRow(Number(event.target.value))} className="h-7">
          {rows.map(({ label, index }) => (
            <option key={index} value={index}>
              {label}
            </option>
          ))}
        </select>
      </label>
    </div>
  )
})
