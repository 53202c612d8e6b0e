import type { AreaPlace } from '../../seat-map/occupancy/looks'
import type { PlannedInventory } from '../../stores/inventory'
import { Button } from '../../ui/button'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'

/** Narrows a selection to one of its standing areas, since standing places are not shown on the map. */
export function AreaChoice(props: {
  inventory: PlannedInventory
  selected: readonly AreaPlace[]
  onSelect(places: readonly AreaPlace[]): void
}) {
  const { inventory, selected, onSelect } = props
  const parts = inventory.areas
    .filter(({ area }) => area.kind !== 'seated')
    .map(({ area }) => ({ area, own: selected.filter(({ areaId }) => areaId === area.areaId) }))
    .filter(({ own }) => own.length > 0 && own.length < selected.length)
  return (
    <div className="flex flex-wrap gap-1.5 empty:hidden">
      {parts.map(({ area, own }) => (
        <Button key={area.areaId} size="small" onClick={() => onSelect(own)}>
          {laterText.houseSeatsText.onlyArea(named(area.name))}
        </Button>
      ))}
    </div>
  )
}
