import type { Order } from '#shared/orders/order'
import type { ReplicaState } from '../data/replica'

/**
 * The venue's time, in milliseconds since the epoch. This is the median of the clocks in the running terminals'
 * heartbeats, or the earlier of the two middle ones. One till with a wrong clock therefore cannot open or end a sale
 * early, or stop selling. If there are no heartbeats, this terminal's clock is used.
 */
export function venueClockMs(presences: ReplicaState['presences'], nowMs: number): number {
  const clocks = [...presences.values()].map(({ clock }) => Date.parse(clock)).sort((a, b) => a - b)
  return clocks[Math.floor((clocks.length - 1) / 2)] ?? nowMs
}

/**
 * The age of the order's timestamp `at`, in milliseconds. It is measured on the clock of the terminal that wrote the
 * timestamp, since that clock may be wrong. If that terminal is not running, the venue's clock is used.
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
 * The earliest time shown by this terminal's clock or by any live terminal's last heartbeat. A deadline before this time
 * has passed on every clock, so a wrong clock can make an expiry late, but never early.
 */
export function slowestClockMs(presences: ReadonlyMap<string, { clock: string }>, nowMs: number): number {
  let slowest = nowMs
  for (const { clock } of presences.values()) slowest = Math.min(slowest, Date.parse(clock))
  return slowest
}
