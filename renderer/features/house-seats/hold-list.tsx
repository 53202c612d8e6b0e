import type { HouseSeatsOfEvent } from '#shared/house-seats/contract'
import { goesAfterStart, ruleOf } from '#shared/house-seats/rules'
import { slotCount, slotsOf } from '#shared/selling/block'
import type { AreaPlace } from '../../seat-map/occupancy/looks'
import type { PlannedInventory } from '../../stores/inventory'
import { Tag } from '../../ui/chip'
import { laterText } from '../../ui/text/later'
import { HoldLetter } from '../selling/house-seats/hold-letter'
import { endInWords } from '../selling/seat-map/hold-end'
import { holdName } from './hold-name'
import { placesInWords } from './selection'

const text = laterText.houseSeatsText

/** A performance's holds. Clicking one selects its places. */
export function HoldList(props: {
  inventory: PlannedInventory
  list: HouseSeatsOfEvent
  onSelect(places: readonly AreaPlace[]): void
}) {
  const {
    inventory,
    list: { holds, rules },
    onSelect,
  } = props
  if (holds.length === 0) return <p className="p-4 text-ink-soft">{text.none}</p>
  return (
    <ul className="overflow-y-auto">
      {holds.map(({ why, ranges, due }) => (
        <li key={JSON.stringify(why)} className="border-line not-last:border-b">
          <button
            type="button"
            onClick={() => onSelect(slotsOf(ranges))}
            className="flex w-full items-start gap-2 px-4 py-2 text-left -outline-offset-2 hover:bg-hover"
          >
            <HoldLetter rule={ruleOf(rules, why)} />
            <span className="wrap-anywhere grid grow text-ink-soft text-meta">
              <span className="text-ink text-label">{holdName(why)}</span>
              <span className="line-clamp-2">{placesInWords(inventory, slotsOf(ranges))}</span>
              <span>{endInWords(rules, why, inventory.event.start)}</span>
            </span>
            <span className="grid shrink-0 justify-items-end gap-1 text-label">
              {text.places(slotCount(ranges))}
              {due.length > 0 && <Tag tone="warn">{text.due}</Tag>}
              {goesAfterStart(why, inventory.event.start) && <Tag tone="warn">{text.late}</Tag>}
            </span>
          </button>
        </li>
      ))}
    </ul>
  )
}
