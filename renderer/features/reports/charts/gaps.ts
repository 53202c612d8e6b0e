import { plusDays } from '../rules/days'

/** Fills in 0 for days without sales, which have no row. */
export function everyDay(sold: ReadonlyMap<string, number>, until: string): [day: string, value: number][] {
  const days: [string, number][] = []
  const [first] = sold.keys()
  if (first === undefined) return days
  for (let day = first; day <= until; day = plusDays(day, 1)) days.push([day, sold.get(day) ?? 0])
  return days
}

/**
 * The running total of sales for each day before an event. A day without a sale repeats the previous total.
 *
 * @param from the earliest point, in days before the event; the total is 0 before the first sale
 * @param to the latest point, in days before the event; future days are null
 */
export function everyDayToGo(sold: ReadonlyMap<number, number>, from: number, to: number): (number | null)[] {
  const nearest = Math.min(...sold.keys())
  let last = 0
  return Array.from({ length: from - to + 1 }, (_, at) => {
    last = sold.get(from - at) ?? last
    return from - at < nearest ? null : last
  })
}
