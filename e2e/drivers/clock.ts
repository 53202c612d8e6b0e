import { Temporal } from 'temporal-polyfill'
import { type Clock, systemClock } from '../../electron/platform/clock'
import type { TillDriverOptions } from './till'

/** The most recent 8.30 pm in the demo venue's time zone. */
function lastEveningMs(): number {
  const here = Temporal.Now.zonedDateTimeISO('Europe/Dublin')
  const today = here.withPlainTime('20:30')
  return (today.epochMilliseconds > here.epochMilliseconds ? today.subtract({ days: 1 }) : today)
    .epochMilliseconds
}

/**
 * The offset added to the test tills' clocks so that every run starts at the same time of day: two hours before "Night
 * Freight", and well away from midnight. The offset is never positive, because TLS validates the tills' certificates
 * against the real clock.
 */
export const eveningShiftMs = lastEveningMs() - Date.now()

/** The current time on the test tills. */
export const tillsNow = (): number => Date.now() + eveningShiftMs

/** The clock offset for a till started now with these options. */
export const shiftOf = ({ now, clockShiftMs = 0 }: TillDriverOptions): number =>
  now === undefined ? clockShiftMs : Date.parse(now) - Date.now()

/** The clock for a terminal that a spec runs in-process, alongside the test tills. */
export const tillsClock: Clock = { ...systemClock, now: tillsNow }

/** Shifts the wall clock of the calling process or page. Durations use the monotonic clock, so they are unaffected. */
export function shiftClock(shiftMs: number): void {
  const realNow = Date.now
  Date.now = () => realNow() + shiftMs
  globalThis.Date = new Proxy(Date, {
    construct(real, given, target) {
      return Reflect.construct(real, given.length > 0 ? given : [Date.now()], target)
    },
  })
}

/** The `NODE_OPTIONS` that shift the clock of a Node process and all its descendants. */
export function nodeOptionsFor(shiftMs: number): string {
  const script = encodeURIComponent(`(${shiftClock})(${shiftMs})`)
  return `${process.env.NODE_OPTIONS ?? ''} --import=data:text/javascript,${script}`
}
