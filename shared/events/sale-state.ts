import { type Event, type EventStatus, salesEndMs } from './event'

export type EventSalePeriod = Pick<Event, 'status' | 'start' | 'end' | 'salesFrom' | 'salesUntil'>
export type SaleState = EventStatus | 'not-yet' | 'ended'

/** An event's status at `nowMs`. It is `on-sale` only during its sales window. */
export function saleStateOf(event: EventSalePeriod, nowMs: number): SaleState {
  if (event.status !== 'on-sale') return event.status
  if (event.salesFrom && Date.parse(event.salesFrom) > nowMs) return 'not-yet'
  return salesEndMs(event) <= nowMs ? 'ended' : 'on-sale'
}

/**
 * The date that represents a run's sale state. Prefers a date that is on sale, then the first to go on sale, then any
 * that is not cancelled.
 */
export function leadingSale(dates: readonly EventSalePeriod[], nowMs: number): EventSalePeriod | undefined {
  const those = (state: SaleState) => dates.filter(date => saleStateOf(date, nowMs) === state)
  const opening = those('not-yet').sort(
    (a, b) => Date.parse(a.salesFrom ?? '') - Date.parse(b.salesFrom ?? ''),
  )
  return those('on-sale')[0] ?? opening[0] ?? dates.find(date => date.status !== 'cancelled') ?? dates[0]
}
