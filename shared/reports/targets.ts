import { z } from 'zod'
import { amountMinor } from '../base/money'

/** The venue's targets for net ticket sales, keyed by `targetKey`. A month that is absent or null has no target. */
export const targets = z.record(z.string().regex(/^[A-Z]{3} \d{4}-(0[1-9]|1[0-2])$/), amountMinor.nullable())
export type Targets = z.infer<typeof targets>

/** The key for the month that contains `day`, such as `EUR 2026-11`. */
export const targetKey = (currency: string, day: string) => `${currency} ${day.slice(0, 7)}`
