import { useState } from 'react'
import { slotState } from '#shared/selling/occupancy'
import type { AreaPlace } from '../../seat-map/occupancy/looks'
import type { PlannedInventory } from '../../stores/inventory'
import { Button } from '../../ui/button'
import { TextField } from '../../ui/field'
import { NumberField, typedCount } from '../../ui/number-field'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useChecked } from '../../ui/use-form'
import { rowOfTyped, typedRows, typedSeats } from '../selling/seat-map/seat-list'
import { isFree, placeOfSeat, placesInWords, whyAt, withPlaces } from './selection'

const text = laterText.houseSeatsText

interface SelectorsProps {
  inventory: PlannedInventory
  selected: readonly AreaPlace[]
  onSelect(places: readonly AreaPlace[], how?: { leftOut: readonly AreaPlace[] }): void
}

/** Selects places without the map: seats by name, and standing places by quantity. */
export function Selectors(props: SelectorsProps) {
  const { inventory } = props
  const hasSeats = inventory.plan.count > 0
  return (
    <div className="flex shrink-0 flex-wrap items-start gap-3 p-3">
      {hasSeats && <TypedSeats {...props} />}
      {inventory.areas
        .filter(({ area }) => area.kind !== 'seated')
        .map((standing, n) => (
          <StandingCount
            key={standing.area.areaId}
            {...props}
            {...standing}
            autoFocus={!hasSeats && n === 0}
          />
        ))}
    </div>
  )
}

/** The number of places selected in one standing area. Invalid or out-of-range input selects none. */
function StandingCount(props: SelectorsProps & PlannedInventory['areas'][number] & { autoFocus: boolean }) {
  const { inventory, selected, onSelect, area, states, autoFocus } = props
  const { areaId } = area
  const [refused, setRefused] = useState('')
  const free = [...states].flatMap((state, slot) => (state === slotState.free ? { areaId, slot } : []))
  const chosen = selected.filter(place => isFree(inventory, place))
  const others = chosen.filter(place => place.areaId !== areaId)
  const own = chosen.length - others.length
  return (
    <NumberField
      label={text.standing(named(area.name), free.length)}
      autoFocus={autoFocus}
      value={own > 0 ? String(own) : refused}
      error={own === 0 && refused ? text.numberUpTo(free.length) : undefined}
      onValue={typed => {
        const count = typedCount(typed.trim() || '0')
        const fits = count !== undefined && count <= free.length
        setRefused(fits ? '' : typed)
        onSelect([...others, ...free.slice(0, fits ? count : 0)])
      }}
    />
  )
}

/** Returns the typed places that can be selected, and a message about the rest. */
function sortedOut(inventory: PlannedInventory, typed: readonly AreaPlace[]) {
  const others = typed.filter(place => !isFree(inventory, place))
  const taken = others.filter(place => !whyAt(inventory, place))
  const held = others.length < typed.length ? others.filter(place => whyAt(inventory, place)) : []
  const said = [
    taken.length > 0 && text.leftOut.taken(placesInWords(inventory, taken)),
    held.length > 0 && text.leftOut.held(placesInWords(inventory, held)),
  ]
  return {
    places: withPlaces(inventory, [], typed),
    lost: [...taken, ...held],
    leftOut: said.filter(Boolean).join(' '),
  }
}

function whyNoSeats(inventory: PlannedInventory, typed: string): string {
  const row = rowOfTyped(inventory.plan, typed)
    .flat()
    .map(index => placeOfSeat(inventory.plan, index))
  return row.length > 0 ? text.rowHasOnly(placesInWords(inventory, row)) : text.noSuchSeats
}

function TypedSeats({ inventory, selected, onSelect }: SelectorsProps) {
  const [typed, setTyped] = useState('')
  const [last, setLast] = useState<{ places: readonly AreaPlace[]; leftOut: string }>()
  const single = typedSeats(inventory.plan, typed)
  const readings = (single.length > 0 ? single : typedRows(inventory.plan, typed)).map(seats =>
    sortedOut(
      inventory,
      seats.map(index => placeOfSeat(inventory.plan, index)),
    ),
  )
  const found = readings
    .filter(({ places }) => places.length > 0)
    .sort((one, other) => one.lost.length - other.lost.length)
  const warning = typed ? found[0]?.leftOut : last?.places === selected && last.leftOut
  const { problems, submit } = useChecked(
    () => ({ ...(found.length === 0 && { seats: readings[0]?.leftOut || whyNoSeats(inventory, typed) }) }),
    button => {
      const { places: more = [], lost = [], leftOut = '' } = found[Number(button)] ?? {}
      const places = withPlaces(inventory, selected, more)
      onSelect(places, { leftOut: lost })
      setLast({ places, leftOut })
      setTyped('')
    },
  )
  return (
    <form onSubmit={submit} className="flex flex-wrap items-end gap-1.5">
      <TextField
        name="seats"
        label={text.typeSeats}
        placeholder={text.typeSeatsHint}
        autoFocus
        autoComplete="off"
        className="min-w-52"
        value={typed}
        error={typed ? problems.seats : undefined}
        onValue={setTyped}
      />
      {found.map(({ places }, n) => (
        <Button key={JSON.stringify(places[0])} type="submit" value={n} keys={n === 0 ? 'Enter' : undefined}>
          {placesInWords(inventory, places)}
        </Button>
      ))}
      {warning && (
        <p role="status" className="w-full text-meta text-warn">
          {warning}
        </p>
      )}
    </form>
  )
}
