import { slotState } from '#shared/selling/occupancy'
import { type Division, keyspace } from '../../data/keyspace'
import { type AreaState, type EventInventory, shownState } from '../../data/replica'
import { type OfflinePackDependencies, performanceOf, rulesOf } from './parts'

const radix = 36

export const isFree = (area: AreaState, slot: number): boolean => shownState(area, slot) === slotState.free

export async function readDivision(
  { connection }: OfflinePackDependencies,
  eventId: string,
): Promise<Division | undefined> {
  const kv = await connection.get(keyspace.pack.key(eventId))
  return kv && keyspace.pack.read(kv)
}

/** Divides the performance's places among the sales windows that are running. Each window keeps its manual ticket numbers. */
export function nextDivision(parts: OfflinePackDependencies, eventId: string, before?: Division): Division {
  const { notWindows, blanks: manualTickets } = rulesOf(parts)
  const running = [...new Set([parts.terminalId, ...parts.replica.state.presences.keys()])].sort()
  const selling = running.filter(terminalId => !notWindows.includes(terminalId))
  const windows = (selling.length > 0 ? selling : running).slice(0, radix)
  return {
    edition: (before?.edition ?? 0) + 1,
    windows,
    series: [...new Set([...(before?.series ?? []), ...windows])],
    blanks: Math.max(manualTickets, before?.blanks ?? 0),
    seats: dealtSeats(performanceOf(parts, eventId).inventory, windows.length),
  }
}

/**
 * Allocates whole rows, so that parties can sit together. Each row goes to the window with the fewest available seats,
 * and is split only when that window reaches its share. Occupied seats are allocated too, since they may become
 * available. Available standing places are allocated round-robin.
 */
function dealtSeats({ areas }: EventInventory, windows: number): Division['seats'] {
  const dealt = Array<number>(windows).fill(0)
  const poorest = () => dealt.indexOf(Math.min(...dealt))
  const seats: Division['seats'] = {}
  let free = 0
  for (const [areaId, area] of areas) {
    if (!area.area) continue
    if (!area.section) {
      let turn = 0
      const slots = [...Array(area.area.value.capacity).keys()]
      seats[areaId] = slots
        .map(slot => ((isFree(area, slot) ? turn++ : slot) % windows).toString(radix))
        .join('')
      continue
    }
    const { rows } = area.section
    const digits = Array<string>(area.area.value.capacity).fill('0')
    free += rows.flatMap(row => row.seats).filter(({ slot }) => isFree(area, slot)).length
    const share = Math.max(2, Math.ceil(free / windows))
    for (const row of rows) {
      let window = poorest()
      for (const { slot } of row.seats) {
        if ((dealt[window] ?? 0) >= share) window = poorest()
        digits[slot] = window.toString(radix)
        if (isFree(area, slot)) dealt[window] = (dealt[window] ?? 0) + 1
      }
    }
    seats[areaId] = digits.join('')
  }
  return seats
}

/** The till that is allowed to sell a place. Places added later are allocated round-robin by slot. */
export function windowOf({ windows, seats }: Division, areaId: string, slot: number): string | undefined {
  const digit = seats[areaId]?.[slot]
  return windows[digit === undefined ? slot % windows.length : Number.parseInt(digit, radix)]
}

/** The available slots in an area that a till is allowed to sell. */
export function shareOf(division: Division, area: AreaState, terminalId: string): number[] {
  const { areaId = '', capacity = 0 } = area.area?.value ?? {}
  const slots = area.section?.rows.flatMap(row => row.seats.map(({ slot }) => slot)) ?? [
    ...Array(capacity).keys(),
  ]
  return slots.filter(slot => isFree(area, slot) && windowOf(division, areaId, slot) === terminalId)
}

export function manualTicketsOf({ series, blanks: manualTickets }: Division, terminalId: string): number[] {
  const hundreds = series.indexOf(terminalId) + 1
  return hundreds === 0 ? [] : Array.from({ length: manualTickets }, (_, n) => hundreds * 100 + n + 1)
}
