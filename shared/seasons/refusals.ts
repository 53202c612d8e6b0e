import { z } from 'zod'

const reason = z.enum([
  /** The package is not on sale. */
  'closed',
  /** The number of dates is wrong, or a date is not in the package. */
  'dates',
  /** The package has no price for this zone and price type. */
  'no-price',
  /** No seat is available on most of the dates. */
  'no-seats',
  /** One of the dates is sold out. */
  'sold-out',
  /** A single date cannot be separated from an unpaid season ticket. */
  'whole',
  /** A package can be renewed only if it has fixed dates and follows another package. */
  'no-renewal',
  /** A renewal deadline must be before the first date, and cannot be earlier than a previous deadline. */
  'late-deadline',
  'earlier-deadline',
  /** A package with subscribers cannot be removed. */
  'in-use',
])
export type SeasonReason = z.infer<typeof reason>

export const seasonRefusals = {
  /** `name` and `start` identify the affected date. */
  SEASON_REFUSED: {
    status: 409,
    data: z.looseObject({ reason, name: z.string().optional(), start: z.string().optional() }),
  },
} as const
