import type { Area } from './event'

/** How many slots an area lost by shrinking. They are stored as blocks, but count neither as places nor as blocked. */
export const withdrawnOf = (area: Area): number =>
  area.kind === 'general-admission' ? (area.withdrawn?.length ?? 0) : 0

/** The number of places in an area, as entered by the user. */
export const placeCount = (area: Area): number =>
  area.kind === 'seated' ? (area.places ?? area.capacity) : area.capacity - withdrawnOf(area)
