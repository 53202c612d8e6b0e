import type { Order } from '#shared/orders/order'
import type { ReplicaState } from '../data/replica'

/**
 * The venue's time, in milliseconds since the epoch: the median of the clocks in the running terminals' heartbeats (of
 * two, the earlier). So one till with a wrong clock cannot open a sale early, end it, or stop selling. Without
 * heartbeats, this terminal's clock is used.
 */
export function venueClockMs(presences: ReplicaState['presences'], nowMs: number): number {
  const clocks = [...presences.values()].map(({ clock }) => Date.parse(clock)).sort((a, b) => a - b)
  return clocks[Math.floor((clocks.length - 1) / 2)] ?? nowMs
}

/**
 * The age of the order's timestamp `at`, in milliseconds. Uses the clock of the terminal that wrote it, since that clock
 * may be wrong; or the venue's clock, if that terminal is not running.
 */
export function agoMs(
  { terminalId: madeAt, steps = [] }: Pick<Order, 'terminalId' | 'steps'>,
  at: string,
  presences: ReplicaState['presences'],
  own: { terminalId: string; nowMs: number },
): number {
  const writtenBy = steps.find(step => step.at === at)?.terminalId ?? madeAt
  const clock = presences.get(writtenBy)?.clock
  const nowMs =
    writtenBy === own.terminalId
      ? own.nowMs
      : clock === undefined
        ? venueClockMs(presences, own.nowMs)
        : Date.parse(clock)
  return nowMs - Date.parse(at)
}

/**
 * The earliest time among this terminal's clock and the last heartbeats of all live terminals. Any deadline before it has
 * passed on every clock, so a wrong clock can make an expiry late, but never early.
 */
export function slowestClockMs(presences: ReplicaState['presences'], nowMs: number): number {
  let slowest = nowMs
  for (const { clock } of presences.values()) slowest = Math.min(slowest, Date.parse(clock))
  return slowest
}
