import { type Replica, settingOf } from '../../data/replica'

const defaultHoldTtlMs = 10 * 60_000
const defaultAsideTtlMs = 2 * 3_600_000
const defaultMaxExtensions = 4

/** The venue's limits on holding and extending baskets. They come from `config:selling` or the defaults. */
export interface HoldLimits {
  /** How long a basket holds its places. */
  holdTtlMs: number
  /** The longest time for which a basket can be parked. */
  asideTtlMs: number
  /** How many times a till can extend one of its own baskets. */
  maxExtensions: number
}

export function holdLimits(replica: Replica): HoldLimits {
  const setting = settingOf(replica.state, 'selling')
  return {
    holdTtlMs: setting?.holdTtlMs ?? defaultHoldTtlMs,
    asideTtlMs: setting?.asideTtlMs ?? defaultAsideTtlMs,
    maxExtensions: setting?.maxExtensions ?? defaultMaxExtensions,
  }
}
