import type { MapActs } from '../../../seat-map/map-acts'
import type { Board } from '../../../seat-map/occupancy/board'
import type { SeatWords } from '../../../seat-map/seat-words'

export interface ShownSeats {
  board: Board
  describe(index: number): SeatWords
}

let current: (MapActs & ShownSeats) | undefined

/** Registers the map that the keys control. @returns a function that unregisters it */
export function offerMap(acts: NonNullable<typeof current>): () => void {
  current = acts
  return () => {
    if (current === acts) current = undefined
  }
}

/** Handles the +, − and * keys, if a map is displayed. */
export function zoomMap(key: string): void {
  if (key === '+') current?.zoomIn()
  else if (key === '-') current?.zoomOut()
  else current?.nearer()
}

/** The seats of the map on the screen. */
export const currentSeats = (): ShownSeats | undefined => current
