import { useState } from 'react'
import { slotState } from '#shared/selling/occupancy'
import type { AreaPlace } from '../../seat-map/occupancy/looks'
import type { PlannedHouse } from '../../stores/house'
import { Button } from '../../ui/button'
import { TextField } from '../../ui/field'
import { NumberField, typedCount } from '../../ui/number-field'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useChecked } from '../../ui/use-form'
import { typedSeats } from '../selling/seat-map/seat-list'
import { isFree, placeOfSeat, placesInWords, withPlaces } from './selection'

const text = laterText.holdsText

interface SelectorsProps {
  house: PlannedHouse
  selected: readonly AreaPlace[]
  onSelect(places: readonly AreaPlace[]): void
}

/** Selects without the map: seats by their names, and standing places by their number. */
export function Selectors(props: SelectorsProps) {
  const { house, selected, onSelect } = props
  const hasSeats = house.plan.count > 0
  return (
    <div className="flex shrink-0 flex-wrap items-start gap-3 p-3">
      {hasSeats && <TypedSeats {...props} />}
      {house.areas
        .filter(({ area }) => area.kind !== 'seated')
        .map(({ area: { areaId, name }, states }, n) => {
          const free = [...states].flatMap((state, slot) =>
            state === slotState.free ? { areaId, slot } : [],
          )
          const chosen = selected.filter(place => isFree(house, place))
          const others = chosen.filter(place => place.areaId !== areaId)
          return (
            <NumberField
              key={areaId}
              label={text.standing(named(name), free.length)}
              autoFocus={!hasSeats && n === 0}
              value={String(chosen.length - others.length || '')}
              onValue={typed => onSelect([...others, ...free.slice(0, typedCount(typed) ?? 0)])}
            />
          )
        })}
    </div>
  )
}

function TypedSeats({ house, selected, onSelect }: SelectorsProps) {
  const [typed, setTyped] = useState('')
  const found = typedSeats(house.plan, typed)
    .map(seats =>
      withPlaces(
        house,
        [],
        seats.map(index => placeOfSeat(house.plan, index)),
      ),
    )
    .filter(places => places.length > 0)
  const { problems, submit } = useChecked(
    () => ({ ...(found.length === 0 && { seats: text.noSuchSeats }) }),
    button => {
      onSelect(withPlaces(house, selected, found[Number(button)] ?? []))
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
        error={problems.seats}
        onValue={setTyped}
      />
      {found.map((places, n) => (
        <Button key={JSON.stringify(places[0])} type="submit" value={n} keys={n === 0 ? 'Enter' : undefined}>
          {placesInWords(house, places)}
        </Button>
      ))}
    </form>
  )
}
