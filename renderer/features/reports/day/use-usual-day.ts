import { daysOf, placeInDay } from '../rules/days'
import { useTelling, useVenueMoment } from '../use-venue'

/** In this many hours after a business day begins, a manager is still closing the day before. */
const morningHours = 8

/** The business day that a manager is closing now: as a period, and as a date. */
export function useUsualDay() {
  const { day: today, hour } = useVenueMoment()
  const usual = placeInDay(hour, useTelling()) < morningHours ? 'yesterday' : 'today'
  return { usual, until: daysOf(usual, today).until } as const
}
