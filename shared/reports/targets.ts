import { z } from 'zod'
import { amountMinor } from '../base/money'

/** The venue's targets for net ticket sales, by `targetKey`. A month that is absent or null has no target. */
export const targets = z.record(z.string().regex(/^[A-Z]{3} \d{4}-(0[1-9]|1[0-2])$/), amountMinor.nullable())
export type Targets = z.infer<typeof targets>

/** `EUR 2026-11`, for any day of that month. */
export const targetKey = (currency: string, day: string) => `${currency} ${day.slice(0, 7)}`
