import { z } from 'zod'

/** A coordinate on a seating plan, in seat widths. y increases away from the stage. */
export const coordinate = z.number().min(-10_000).max(10_000)

/** Rounds a coordinate to the precision of a plan: a thousandth of a seat width. */
export const rounded = (value: number): number => Math.round(value * 1_000) / 1_000 + 0
