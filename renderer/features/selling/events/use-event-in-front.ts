import { useEffect } from 'react'
import { useRoute } from 'wouter'
import { navigate } from 'wouter/use-hash-location'
import { exchangeInForce } from '../../../sale/exchange/exchange-store'
import { currentBill, useExchange, useTill } from '../../../sale/page-till'
import { isTillInUse } from '../../../sale/till-store'
import { useBaskets } from '../../../stores/baskets'
import { useEvents } from '../../../stores/events'
import { showInventory } from '../../../stores/inventory'
import { useSession } from '../../../stores/session'
import { venueNow } from '../../../ui/dates'
import { counterPath, counterTaskPath } from '../../../ui/paths'
import { exchangeNow } from '../exchange'
import { enterEvent } from '../seating/seat-keys'
import { eventInFront } from './event-in-front'

/*
 * The counter shows either the event that the cashier chose (`counterPath`) or one that a task needs (`counterTaskPath`).
 * Only the first is remembered, so no task can leave the next customer with the wrong performance.
 */

const chosenKey = 'ticketcd.chosen-event'

/** The event of a task that was unfinished when the cashier left the counter. */
let unfinished: string | undefined

/** Shows the event in the URL, or opens one if there is none, so that the price keys work immediately. @returns its id */
export function useEventInFront(): string | undefined {
  const [, params] = useRoute<{ eventId: string; task?: string }>('/counter/:eventId/:task?')
  const { eventId, task } = params ?? {}
  const known = useEvents(state => state.known)
  useEffect(() => {
    if (eventId === undefined) return
    // The notice may say how the task ended, for example that cash must be returned.
    enterEvent(eventId, { keepsNotice: history.state?.isAfterTask === true })
    showInventory(eventId)
  }, [eventId])
  useEffect(() => {
    const inFront = eventId === undefined && known && (unfinished ?? usualEvent())
    if (inFront) open((unfinished ? counterTaskPath : counterPath)(inFront))
  }, [eventId, known])
  useEffect(() => {
    if (eventId === undefined) return
    if (!task) {
      // Any event that is opened during an exchange is for that exchange.
      if (exchangeNow()) open(counterTaskPath(eventId))
      else sessionStorage.setItem(chosenKey, eventId)
    }
    return () => {
      unfinished = task && isServing ? eventId : undefined
    }
  }, [eventId, task])
  // An exchange that had to wait for the previous customer opens its own event.
  useEffect(
    () =>
      useExchange.subscribe((now, before) => {
        const begun = exchangeInForce(before) ? undefined : exchangeInForce(now)
        const wanted = ifKnown((begun?.places[0] ?? begun?.order?.lines[0])?.eventId)
        if (wanted) open(counterTaskPath(wanted))
      }),
    [],
  )
  return eventId
}

// After signing out, the next cashier starts with the next event on sale.
useSession.subscribe(({ status }) => status === 'signed-out' && sessionStorage.removeItem(chosenKey))

/** An effect can still run after the user has gone to another screen, and must not bring them back. */
function open(path: string, state?: object): void {
  if (location.hash.startsWith('#/counter')) navigate(path, { replace: true, state })
}

const ifKnown = (eventId: string | null | undefined) =>
  eventId && useEvents.getState().byId.has(eventId) ? eventId : undefined

/** The event that the cashier chose or, failing that, the next one on sale. */
function usualEvent(): string | undefined {
  const { ids, byId } = useEvents.getState()
  const events = ids.flatMap(id => byId.get(id) ?? [])
  return ifKnown(sessionStorage.getItem(chosenKey)) ?? eventInFront(events, venueNow())?.eventId
}

/** True from a customer's first item until the till is free again. A hold that is refused does not count. */
let isServing = false

function followCustomer() {
  const till = useTill.getState()
  const wasServing = isServing
  const hasItems = wasServing ? isTillInUse(till) : currentBill().itemCount > 0
  isServing = hasItems || till.sale.step !== 'open' || exchangeNow() !== undefined
  if (wasServing && !isServing) endTask()
}
for (const store of [useTill, useExchange, useBaskets]) store.subscribe(followCustomer)

function endTask() {
  unfinished = undefined
  const usual = /^#\/counter\/.+\/task$/.test(location.hash) && usualEvent()
  if (!usual) return
  // Do not wait for the next render, because price keys may already be queued for the next customer.
  showInventory(usual)
  open(counterPath(usual), { isAfterTask: true })
}
