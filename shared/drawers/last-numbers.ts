import { z } from 'zod'
import { businessDay } from './shift-mark'

const last = z.number().int().min(0)

/** The last numbers issued for the venue's shifts, movements, Z reports and settlements. */
export const lastNumbers = z.object({
  lastShift: last,
  lastMovement: last,
  lastZ: last,
  lastSettlement: last.optional(),
  /** Keyed by settlement number. */
  lastSupplements: z.record(z.string(), last).optional(),
})
export type LastDrawerNumbers = z.infer<typeof lastNumbers>

/** The range of business days that records lost in a restore may belong to. */
export const doubtedDays = z.tuple([businessDay, businessDay])

/** Z reports or movements lost in a restore. */
export const skippedNumbers = z.looseObject({ from: last, to: last, days: doubtedDays })

export const noNumbers: LastDrawerNumbers = { lastShift: 0, lastMovement: 0, lastZ: 0 }

/** The highest number of each series. */
export function highest(...all: readonly LastDrawerNumbers[]): LastDrawerNumbers {
  const of = (number: (own: LastDrawerNumbers) => number | undefined) =>
    Math.max(0, ...all.map(numbers => number(numbers) ?? 0))
  const supplemented = all.flatMap(numbers => Object.keys(numbers.lastSupplements ?? {}))
  return {
    lastShift: of(numbers => numbers.lastShift),
    lastMovement: of(numbers => numbers.lastMovement),
    lastZ: of(numbers => numbers.lastZ),
    lastSettlement: of(numbers => numbers.lastSettlement),
    lastSupplements: Object.fromEntries(
      supplemented.map(n => [n, of(numbers => numbers.lastSupplements?.[n])]),
    ),
  }
}

/**
 * The last order, receipt or invoice numbers that exist only on printed documents, because another computer previously
 * used the till's id.
 */
export const skippedPapers = z.looseObject({ upTo: z.array(z.string()), days: doubtedDays })
