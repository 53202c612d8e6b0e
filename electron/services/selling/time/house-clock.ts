import type { Order } from '#shared/domain/order'
import type { ReplicaState } from '../../../replica'

/**
 * What time it is in this house, in milliseconds since the epoch: the middle one of the clocks that the running
 * terminals show in their heartbeats (of two, the one that is behind), so that a single till whose clock is off neither
 * opens a sale early, nor ends one, nor stops selling. Where nobody beats, this terminal's own clock.
 */
export function houseClockMs(presences: ReplicaState['presences'], nowMs: number): number {
  const clocks = [...presences.values()].map(({ clock }) => Date.parse(clock)).sort((a, b) => a - b)
  return clocks[Math.floor((clocks.length - 1) / 2)] ?? nowMs
}

/**
 * How long ago, in milliseconds, something was written into an order `at` an instant: by the clock that wrote it, which
 * may be off. Where that terminal does not run any more, by the house's.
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
        ? houseClockMs(presences, own.nowMs)
        : Date.parse(clock)
  return nowMs - Date.parse(at)
}

/**
 * The time that it is on every clock: this terminal's and those of all live ones, as their last heartbeats said. What
 * ended before that has ended for everybody, so a clock that is wrong may make something late, and never early.
 */
export function slowestClockMs(presences: ReplicaState['presences'], nowMs: number): number {
  let slowest = nowMs
  for (const { clock } of presences.values()) slowest = Math.min(slowest, Date.parse(clock))
  return slowest
}
