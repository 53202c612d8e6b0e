import { Temporal } from 'temporal-polyfill'
import { type Clock, systemClock } from '../../electron/platform/clock'
import type { TillDriverOptions } from './till'

/** The last time that it was half past eight in the evening in the demo venue. */
function lastEveningMs(): number {
  const here = Temporal.Now.zonedDateTimeISO('Europe/Dublin')
  const today = here.withPlainTime('20:30')
  return (today.epochMilliseconds > here.epochMilliseconds ? today.subtract({ days: 1 }) : today)
    .epochMilliseconds
}

/**
 * Added to the clocks of the specs' tills, so that every run begins at the same time of day: two hours before "Night
 * Freight", and far from midnight. It is never positive, because TLS checks the tills' certificates by the real clock.
 */
export const eveningShiftMs = lastEveningMs() - Date.now()

/** The time at the specs' tills. */
export const tillsNow = (): number => Date.now() + eveningShiftMs

/** What is added to the clock of a till that starts now with these options. */
export const shiftOf = ({ now, clockShiftMs = 0 }: TillDriverOptions): number =>
  now === undefined ? clockShiftMs : Date.parse(now) - Date.now()

/** For a terminal that a spec runs in its own process, beside those tills. */
export const tillsClock: Clock = { ...systemClock, now: tillsNow }

/**
 * Shifts the wall clock of the process or page that runs it. Durations stay true: the application measures them on the
 * monotonic clock.
 */
export function shiftClock(shiftMs: number): void {
  const realNow = Date.now
  Date.now = () => realNow() + shiftMs
  globalThis.Date = new Proxy(Date, {
    construct(real, given, target) {
      return Reflect.construct(real, given.length > 0 ? given : [Date.now()], target)
    },
  })
}

/** The `NODE_OPTIONS` that shift the clocks of a Node process and of all that it starts. */
export function nodeOptionsFor(shiftMs: number): string {
  const script = encodeURIComponent(`(${shiftClock})(${shiftMs})`)
  return `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${script}`
}
