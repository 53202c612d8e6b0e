import type { MapActs } from '../../../seat-map/map-acts'

let current: (MapActs & { looks(): Uint8Array }) | undefined

/** Registers the map that the keys control. @returns a function that unregisters it */
export function offerMap(acts: NonNullable<typeof current>): () => void {
  current = acts
  return () => {
    if (current === acts) current = undefined
  }
}

/** What the keys +, − and * do, if there is a map on the screen. */
export function zoomMap(key: string): void {
  if (key === '+') current?.zoomIn()
  else if (key === '-') current?.zoomOut()
  else current?.nearer()
}

/** How each seat of the map on the screen looks now. */
export const currentLooks = (): Uint8Array | undefined => current?.looks()
