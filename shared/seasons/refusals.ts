import { z } from 'zod'

const reason = z.enum([
  /** The package is not on sale. */
  'closed',
  /** The dates are not as many as the package has, or not its own. */
  'dates',
  /** The package has no price for this zone and price type. */
  'no-price',
  /** No seats are free on most dates. */
  'no-seats',
  /** On one date, no place is left. */
  'sold-out',
  /** Before it is paid, one date of a season ticket is not taken apart from the others. */
  'whole',
  /** Only a package with fixed dates that follows another can be renewed. */
  'no-renewal',
  /** A renewal's deadline lies before the first date, and never before an earlier deadline. */
  'late-deadline',
  'earlier-deadline',
  /** A package with subscribers stays. */
  'in-use',
])
export type SeasonReason = z.infer<typeof reason>

export const seasonRefusals = {
  /** `name` and `start` are those of the date in question. */
  SEASON_REFUSED: {
    status: 409,
    data: z.looseObject({ reason, name: z.string().optional(), start: z.string().optional() }),
  },
} as const
