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
import { rowOfTyped, typedRows, typedSeats } from '../selling/seat-map/seat-list'
import { isFree, placeOfSeat, placesInWords, whyAt, withPlaces } from './selection'

const text = laterText.holdsText

interface SelectorsProps {
  house: PlannedHouse
  selected: readonly AreaPlace[]
  onSelect(places: readonly AreaPlace[], how?: { leftOut: readonly AreaPlace[] }): void
}

/** Selects without the map: seats by their names, and standing places by their number. */
export function Selectors(props: SelectorsProps) {
  const { house } = props
  const hasSeats = house.plan.count > 0
  return (
    <div className="flex shrink-0 flex-wrap items-start gap-3 p-3">
      {hasSeats && <TypedSeats {...props} />}
      {house.areas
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

/** How many places of one standing area are selected. Anything but a number that fits selects none. */
function StandingCount(props: SelectorsProps & PlannedHouse['areas'][number] & { autoFocus: boolean }) {
  const { house, selected, onSelect, area, states, autoFocus } = props
  const { areaId } = area
  const [refused, setRefused] = useState('')
  const free = [...states].flatMap((state, slot) => (state === slotState.free ? { areaId, slot } : []))
  const chosen = selected.filter(place => isFree(house, place))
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

/** The places that a selection takes of those that were typed, and a sentence about the others. */
function sortedOut(house: PlannedHouse, typed: readonly AreaPlace[]) {
  const others = typed.filter(place => !isFree(house, place))
  const taken = others.filter(place => !whyAt(house, place))
  const held = others.length < typed.length ? others.filter(place => whyAt(house, place)) : []
  const said = [
    taken.length > 0 && text.leftOut.taken(placesInWords(house, taken)),
    held.length > 0 && text.leftOut.held(placesInWords(house, held)),
  ]
  return {
    places: withPlaces(house, [], typed),
    lost: [...taken, ...held],
    leftOut: said.filter(Boolean).join(' '),
  }
}

function whyNoSeats(house: PlannedHouse, typed: string): string {
  const row = rowOfTyped(house.plan, typed)
    .flat()
    .map(index => placeOfSeat(house.plan, index))
  return row.length > 0 ? text.rowHasOnly(placesInWords(house, row)) : text.noSuchSeats
}

function TypedSeats({ house, selected, onSelect }: SelectorsProps) {
  const [typed, setTyped] = useState('')
  const [last, setLast] = useState<{ places: readonly AreaPlace[]; leftOut: string }>()
  const single = typedSeats(house.plan, typed)
  const readings = (single.length > 0 ? single : typedRows(house.plan, typed)).map(seats =>
    sortedOut(
      house,
      seats.map(index => placeOfSeat(house.plan, index)),
    ),
  )
  const found = readings
    .filter(({ places }) => places.length > 0)
    .sort((one, other) => one.lost.length - other.lost.length)
  const warning = typed ? found[0]?.leftOut : last?.places === selected && last.leftOut
  const { problems, submit } = useChecked(
    () => ({ ...(found.length === 0 && { seats: readings[0]?.leftOut || whyNoSeats(house, typed) }) }),
    button => {
      const { places: more = [], lost = [], leftOut = '' } = found[Number(button)] ?? {}
      const places = withPlaces(house, selected, more)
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
          {placesInWords(house, places)}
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
