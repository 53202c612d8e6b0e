import type { Entry } from '#shared/imports/entries'
import type { Known } from './orders'

/** A day without a time stands for its noon, so a time is only certain to within this. */
const halfDayMs = 43_200_000

/** When a file says that an order was sold. Undefined if it does not, or names a day to come. */
export function soldAt({ order }: Entry<'tickets'>, nowMs: number): string | undefined {
  const saidMs = Date.parse(order.at ?? '')
  return saidMs < nowMs + halfDayMs ? new Date(Math.min(saidMs, nowMs)).toISOString() : undefined
}

/** Gives an order that only files have made the day of sale that this one says. @returns whether it had another */
export function redate(order: Known, entry: Entry<'tickets'>, nowMs: number): boolean {
  const at = soldAt(entry, nowMs)
  if (!at || !order.isOpen || Math.abs(Date.parse(at) - Date.parse(order.at)) <= halfDayMs) return false
  order.at = at
  return true
}
