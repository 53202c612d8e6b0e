import { seatLabel } from '../halls/place-label'
import { distance } from '../halls/seating-blocks'
import type { Seat, Section } from '../halls/venue'

/** A place in one performance. */
export interface Slot {
  areaId: string
  slot: number
}

export const slotKey = ({ areaId, slot }: Slot): string => `${areaId}:${slot}`
export const slotOf = ({ areaId, slot }: Slot): Slot => ({ areaId, slot })

/** A section as it is sold for one performance. */
export interface SeatedArea {
  areaId: string
  name: string
  section: Section
}

/** A seat with full details of its location. */
export interface EventSeat extends Slot {
  areaName: string
  row: string
  seat: Seat
  isAtTable: boolean
  /** The usual distance between the seats of its row, in seat widths. */
  pitch: number
  /** The places that cannot be used together with this one. A wheelchair space and the seats it replaces exclude each other. */
  sameSpot: Slot[]
}

/** All seats of a performance on one plan. */
export interface EventSeating {
  areas: readonly SeatedArea[]
  at(place: Slot): EventSeat | undefined
  seats(): Iterable<EventSeat>
}

export function seatingOf(areas: readonly SeatedArea[]): EventSeating {
  const byArea = new Map(areas.map(area => [area.areaId, seatsBySlot(area)]))
  return {
    areas,
    at: ({ areaId, slot }) => byArea.get(areaId)?.get(slot),
    *seats() {
      for (const seats of byArea.values()) yield* seats.values()
    },
  }
}

/** The performances in a run share their sections, so each section is indexed only once. */
const indexed = new WeakMap<Section, { areaId: string; name: string; seats: Map<number, EventSeat> }>()

function seatsBySlot({ areaId, name, section }: SeatedArea): Map<number, EventSeat> {
  const known = indexed.get(section)
  if (known?.areaId === areaId && known.name === name) return known.seats
  const seats = new Map<number, EventSeat>()
  for (const { label: row, isTable: isAtTable = false, seats: inRow } of section.rows) {
    const pitch = pitchOf(inRow)
    for (const seat of inRow)
      seats.set(seat.slot, {
        areaId,
        slot: seat.slot,
        areaName: name,
        row,
        seat,
        isAtTable,
        pitch,
        sameSpot: [],
      })
  }
  for (const place of seats.values())
    for (const slot of place.seat.insteadOf ?? []) {
      place.sameSpot.push({ areaId, slot })
      seats.get(slot)?.sameSpot.push(slotOf(place))
    }
  indexed.set(section, { areaId, name, seats })
  return seats
}

/** The maximum distance between adjacent seats, in seat widths, even for armchairs in a box. */
const widestPitch = 2.5

function pitchOf(seats: readonly Seat[]): number {
  const steps = seats.slice(1).map((seat, n) => distance(seat, seats[n] ?? seat))
  const usual = steps.sort((a, b) => a - b)[Math.floor(steps.length / 2)] ?? 1
  return Math.min(widestPitch, Math.max(1, usual))
}

export const isWheelchair = ({ seat }: EventSeat): boolean => seat.kind === 'wheelchair'

/** The seat details printed on a ticket. */
export function ticketWords({ areaName, row, seat: { label, kind, door, viewNote } }: EventSeat) {
  const seatKind = kind === 'seat' ? undefined : kind
  return { areaName, placeLabel: seatLabel(row, label), seatKind, door, viewNote }
}
