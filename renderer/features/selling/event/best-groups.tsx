import { Minus, Plus } from 'lucide-react'
import { useMemo, useState } from 'react'
import { bestGroups } from '#shared/selling/best-available'
import type { TicketOffer } from '../../../sale/rules/offers'
import { mostAtOnce } from '../../../sale/rules/picks'
import { seatedParts } from '../../../sale/rules/seat-parts'
import { useInventory } from '../../../stores/inventory'
import { IconButton } from '../../../ui/button'
import { count, counterText, named } from '../../../ui/text'
import { useDesk } from '../desk'
import { spacesMissing } from '../exchange'
import { seatingIn } from '../seating/seat-group'
import { groupSize, holdSeats } from '../seating/seat-keys'
import { groupInWords, pieceInWords, reasonsInWords } from '../seating/seating-words'

/** With more groups than this, it is quicker to look at the map than to choose from the list. */
const groupsOffered = 3
const mostWheelchairs = 8

/** Lists the best groups of seats in a price zone, with the reasons for each. Clicking a group holds its seats. */
export function BestGroups({ chosen, onTaken }: { chosen: TicketOffer; onTaken: () => void }) {
  const inventory = useInventory(state => (state.status === 'shown' ? state.inventory : undefined))
  const own = useDesk(state => state.group)
  const [size, setSize] = useState(() => Math.max(2, groupSize(), spacesMissing()))
  const [wheelchairs, setWheelchairs] = useState(() => own?.accessible ?? spacesMissing())
  // If the party already has seats, exclude them and any seats that the party was offered earlier.
  const isParty = own?.ticketType === chosen.type.type && own.places.length === size
  const groups = useMemo(() => {
    const zones = chosen.type.sells.by === 'zones' ? chosen.type.sells.zones : []
    if (!inventory) return []
    const parts = isParty
      ? seatedParts(inventory, [], [...own.places, ...own.passed.flat()])
      : seatedParts(inventory, own?.places ?? [])
    return bestGroups(parts, { count: size, zones, wheelchairs, most: groupsOffered })
      .slice(0, groupsOffered)
      .map(({ seats }) => seats.map(({ areaId, seat: { slot } }) => ({ areaId, slot })))
  }, [inventory, chosen, own, isParty, size, wheelchairs])
  if (!inventory) return null
  const { eventId } = inventory.event
  return (
    <>
      <div className="grid gap-1.5 border-line border-b bg-sunken px-4 py-2">
        <Stepper
          name={counterText.seatsTogether}
          value={size}
          least={Math.max(1, wheelchairs)}
          most={mostAtOnce}
          onChange={setSize}
        />
        <Stepper
          name={counterText.ofThemWheelchairs}
          value={wheelchairs}
          least={0}
          most={Math.min(size, mostWheelchairs)}
          onChange={setWheelchairs}
        />
      </div>
      {groups.length === 0 ? (
        <p className="px-4 py-4 text-ink-soft text-meta">{counterText.notAsMany(named(chosen.type.name))}</p>
      ) : (
        <ol className="p-1.5">
          {groups.map((seats, n) => {
            const places = seats.map(seat => ({ eventId, ...seat }))
            const seating = seatingIn(inventory, [...(own?.places ?? []), ...places], places)
            const [only, ...more] = seating.pieces
            return (
              <li key={seats.map(({ areaId, slot }) => `${areaId} ${slot}`).join()}>
                <button
                  type="button"
                  onClick={() => {
                    holdSeats(places, wheelchairs)
                    onTaken()
                  }}
                  className="grid min-h-11 w-full gap-0.5 rounded-control px-2.5 py-1.5 text-left transition-colors hover:bg-hover"
                >
                  <span className="flex justify-between gap-2 text-label">
                    {only && more.length === 0 ? pieceInWords(only) : groupInWords(seating)}
                    {n === 0 && !isParty && (
                      <span className="text-ink-faint text-meta">{counterText.theBest}</span>
                    )}
                  </span>
                  <span className="text-ink-soft text-meta">{reasonsInWords(seating).join(' · ')}</span>
                </button>
              </li>
            )
          })}
        </ol>
      )}
    </>
  )
}

function Stepper(props: {
  name: string
  value: number
  least: number
  most: number
  onChange: (value: number) => void
}) {
  const { name, value, least, most, onChange } = props
  return (
    <fieldset className="flex items-center justify-between gap-2" aria-label={name}>
      <span className="text-label">{name}</span>
      <span className="flex items-center">
        <IconButton
          label={counterText.oneLess(name)}
          size="touch"
          disabled={value <= least}
          onClick={() => onChange(value - 1)}
        >
          <Minus size={16} aria-hidden />
        </IconButton>
        <output className="min-w-8 text-center text-panel tabular-nums">{count(value)}</output>
        <IconButton
          label={counterText.oneMore(name)}
          size="touch"
          disabled={value >= most}
          onClick={() => onChange(value + 1)}
        >
          <Plus size={16} aria-hidden />
        </IconButton>
      </span>
    </fieldset>
  )
}
