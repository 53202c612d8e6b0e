import type { MapMoves } from '../../../seat-map/map-acts'
import type { Board } from '../../../seat-map/occupancy/board'
import type { SeatWords } from '../../../seat-map/seat-words'

export interface ShownSeats {
  board: Board
  describe(index: number): SeatWords
}

interface ShownMap extends MapMoves, ShownSeats {
  /** Opens the card that says who has this seat. */
  showCard(index: number): void
}

let current: ShownMap | undefined

/** Registers the map that the keys control. @returns a function that unregisters it */
export function offerMap(acts: ShownMap): () => void {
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
export const currentSeats = (): ShownMap | undefined => current
