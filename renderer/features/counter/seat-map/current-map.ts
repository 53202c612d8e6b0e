import type { MapActs } from '../../../seat-map/map-acts'

let current: MapActs | undefined

/** Registers the map that the zoom keys control. @returns a function that unregisters it */
export function offerMap(acts: MapActs): () => void {
  current = acts
  return () => {
    if (current === acts) current = undefined
  }
}

/** What the keys +, − and Z do, if there is a map on the screen. */
export function zoomMap(key: string): void {
  if (key === '+') current?.zoomIn()
  else if (key === '-') current?.zoomOut()
  else current?.nearer()
}
