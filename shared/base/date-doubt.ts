import { z } from 'zod'

/** Why the venue's date cannot be trusted. See "Wrong clocks" in docs/internals/recovery.md. */
export const dateDoubt = z.looseObject({
  /**
   * - `disagree`: the running computers' clocks differ.
   * - `jump`: a clock was set while its till was running.
   * - `gap`: the date is long after the last trusted time, or before it.
   */
  why: z.enum(['disagree', 'jump', 'gap']),
  /** The time in doubt, to the minute. */
  shownAt: z.string(),
  /** The last time that was not in doubt. */
  trustedAt: z.string().optional(),
})
export type DateDoubt = z.infer<typeof dateDoubt>
