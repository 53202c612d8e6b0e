/*
 * Preloaded into a till (`node --import`): its clock starts at TICKETCD_E2E_NOW and runs on from there, so the
 * demonstration's dates and screens are the same every day. Only the wall clock changes: the application measures
 * durations on the monotonic clock.
 */
const beginning = Date.parse(process.env.TICKETCD_E2E_NOW ?? '')
const startedAt = Date.now()
const Real = Date
const now = () => beginning + (Real.now() - startedAt)

globalThis.Date = class extends Real {
  constructor(...given) {
    if (given.length === 0) super(now())
    else super(...given)
  }

  static now() {
    return now()
  }
}
