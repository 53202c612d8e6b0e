import { labelKey, rowKey } from '#shared/imports/file/tickets/seats'
import type { VenueArea, VenueTerms } from '#shared/imports/venue-terms'
import { importsText as text } from '../../ui/text/later'

interface RowPickerProps {
  venue: VenueTerms
  areas: readonly VenueArea[]
  /** The numbers of the seats that still need a row. */
  seats: ReadonlySet<string>
  chosen: string
  onChoose(row: string): void
}

/** Plans with more seats than this are too dense to click on here, so only the list is shown. */
const seatsAtMost = 3_000

/** A clickable view of the plan's rows that shows where the file's seats would be. Keyboard users use the list above it. */
export function RowPicker({ venue, areas, seats, chosen, onChoose }: RowPickerProps) {
  const rows = areas.flatMap(area =>
    (venue.sections[area.sectionId ?? ''] ?? []).map(row => ({ ...row, key: rowKey(area, row), area })),
  )
  const all = rows.flatMap(row => row.seats)
  if (all.length === 0 || all.length > seatsAtMost) return null
  const steps = rows.flatMap(({ seats: [one, next] }) =>
    one && next ? Math.hypot(one.x - next.x, one.y - next.y) : [],
  )
  const pitch = steps.sort((a, b) => a - b)[Math.floor(steps.length / 2)] || 1
  const [xs, ys] = [all.map(({ x }) => x), all.map(({ y }) => y)]
  const [left, top] = [Math.min(...xs) - 3 * pitch, Math.min(...ys) - pitch]
  return (
    <figure className="grid gap-1">
      <svg
        aria-hidden
        viewBox={[left, top, Math.max(...xs) + pitch - left, Math.max(...ys) + pitch - top].join(' ')}
        className="max-h-56 w-full rounded-card bg-sunken"
      >
        {rows.map(({ key, label, area, seats: own }) => {
          const [first] = own.toSorted((a, b) => a.x - b.x)
          return (
            // biome-ignore lint/a11y/noStaticElementInteractions: the list above offers the same choice
            <g key={key} data-row={key} onClick={() => onChoose(key)} className="group cursor-pointer">
              <title>{`${area.name} ${label}`}</title>
              <text
                x={(first?.x ?? 0) - pitch}
                y={first?.y}
                fontSize={pitch}
                textAnchor="end"
                dominantBaseline="central"
                className="fill-ink-soft"
              >
                {label}
              </text>
              {own.map(({ slot, x, y, label: number }) => (
                <circle
                  key={slot}
                  cx={x}
                  cy={y}
                  r={pitch * 0.4}
                  stroke="transparent"
                  strokeWidth={pitch * 0.4}
                  className={
                    !seats.has(labelKey(number))
                      ? 'fill-line-strong group-hover:fill-ink-faint'
                      : key === chosen
                        ? 'fill-accent'
                        : 'fill-warn opacity-40 group-hover:opacity-100'
                  }
                />
              ))}
            </g>
          )
        })}
      </svg>
      <figcaption className="text-ink-soft text-meta">{text.onPlan}</figcaption>
    </figure>
  )
}
