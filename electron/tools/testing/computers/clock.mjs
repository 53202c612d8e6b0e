/**
 * Loaded into every Node process of a computer whose clock can be set. A file holds the clock's error in milliseconds.
 * While the clock is wrong, the half-hourly and hourly jobs run every second, so that they have their chance to do harm.
 */
import { readFileSync } from 'node:fs'

const readErrorMs = () => Number(readFileSync(process.env.TICKETCD_TEST_CLOCK, 'utf8'))
let errorMs = readErrorMs()
setInterval(() => {
  errorMs = readErrorMs()
}, 100).unref()

const realNow = Date.now
Date.now = () => realNow() + errorMs
globalThis.Date = new Proxy(Date, {
  construct: (real, given, target) =>
    Reflect.construct(real, given.length > 0 ? given : [Date.now()], target),
})

globalThis.setTimeout = new Proxy(setTimeout, {
  apply(real, _, [run, ms, ...given]) {
    if (ms !== 30 * 60_000 && ms !== 60 * 60_000) return real(run, ms, ...given)
    const timer = setInterval(() => {
      if (errorMs === 0) return
      clearInterval(timer)
      run(...given)
    }, 1_000)
    return timer
  },
})
