import type { Order } from '#shared/orders/order'
import { type Replica, settingOf } from '../../data/replica'

const minuteMs = 60_000

/** The time limits for changing a sale. They come from `config:selling` or the defaults. */
export interface ChangeLimits {
  /** Time limit for voiding an order. Meant for input errors, not a change of mind. */
  voidWithinMs: number
  /** Time limit for correcting a payment's method. Meant to last until the day's takings are counted. */
  correctWithinMs: number
}

/** The age of a timestamp in an order, in milliseconds. */
export type AgoMs = (order: Order, at: string) => number

export function changeLimits(replica: Replica): ChangeLimits {
  const setting = settingOf(replica.state, 'selling')
  return {
    voidWithinMs: setting?.voidWithinMs ?? 15 * minuteMs,
    correctWithinMs: setting?.correctWithinMs ?? 24 * 60 * minuteMs,
  }
}
