import { useEffect, useEffectEvent } from 'react'
import { exchangeInForce } from '../../../sale/exchange/exchange-store'
import { useExchange } from '../../../sale/page-till'
import { useEvents } from '../../../stores/events'
import { eventInFront } from './event-in-front'

/**
 * Opens an event if the URL does not specify one, so that the price keys work immediately. It picks the event that the
 * counter showed last, or else the next event on sale. A deferred exchange opens its own event.
 */
export function useEventInFront(eventId: string | undefined, onOpen: (eventId: string) => void): void {
  const known = useEvents(state => state.known)
  // biome-ignore lint/correctness/useExhaustiveDependencies: once an address, not again when the list changes
  useEffect(() => {
    const isExchanging = useExchange.getState().exchange !== undefined
    shownLast = eventId ?? shownLast
    if (eventId !== undefined && !isExchanging) beforeExchange = undefined
    if (eventId !== undefined || !known) return
    const inFront = (isExchanging ? undefined : ifKnown(beforeExchange)) ?? before() ?? next()
    if (inFront !== undefined) onOpen(inFront)
  }, [eventId, known])
  const open = useEffectEvent((wanted: string | undefined) => {
    if (wanted && wanted !== eventId && ifKnown(wanted)) onOpen(wanted)
  })
  useEffect(
    () =>
      useExchange.subscribe((now, was) => {
        const [taken, left] = [exchangeInForce(now), exchangeInForce(was)]
        if (taken && !left) open((taken.places[0] ?? taken.order?.lines[0])?.eventId)
        if (left && !now.exchange) open(beforeExchange)
      }),
    [],
  )
}

/** An exchange can open other performances, and the next customer must not be sold a ticket for one of them by mistake. */
let beforeExchange: string | undefined
useExchange.subscribe((now, was) => {
  if (now.exchange && !was.exchange) beforeExchange ??= before()
})

/** Other screens also load inventories, so the one currently loaded may not be the counter's. */
let shownLast: string | undefined
const before = () => ifKnown(shownLast)

/** Forgets the last event shown, so that the next cashier starts with the next event on sale. */
export function forgetEventInFront(): void {
  shownLast = undefined
}

const ifKnown = (eventId: string | undefined) =>
  eventId && useEvents.getState().byId.has(eventId) ? eventId : undefined

function next(): string | undefined {
  const { ids, byId } = useEvents.getState()
  const events = ids.flatMap(id => byId.get(id) ?? [])
  return eventInFront(events, Date.now())?.eventId
}
