import { daysOf, placeInDay } from '../rules/days'
import { useTelling, useVenueMoment } from '../use-venue'

/** For this many hours into a business day, a manager is assumed to be closing the previous day. */
const morningHours = 8

/** The business day that a manager is currently closing, returned both as a period and as a date. */
export function useUsualDay() {
  const { day: today, hour } = useVenueMoment()
  const usual = placeInDay(hour, useTelling()) < morningHours ? 'yesterday' : 'today'
  return { usual, until: daysOf(usual, today).until } as const
}
