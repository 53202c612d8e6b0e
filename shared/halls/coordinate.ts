import { z } from 'zod'

/** A point of the venue's plan; 1 is the width of one seat, y grows away from the stage. */
export const coordinate = z.number().min(-10_000).max(10_000)

/** Rounds a coordinate to the thousandth of a seat that plans keep. */
export const rounded = (value: number): number => Math.round(value * 1_000) / 1_000 + 0
