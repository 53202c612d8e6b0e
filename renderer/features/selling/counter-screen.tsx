import { useEffect, useRef } from 'react'
import { navigate } from 'wouter/use-hash-location'
import { Slot } from '../../declared/slot'
import { resumeTill, useExchange } from '../../sale/page-till'
import { followAltKey } from '../../ui/kbd'
import { loadedLater, Nothing } from '../../ui/loaded-later'
import { counterPath, orderPath } from '../../ui/paths'
import { BasketPanel } from './basket/basket-panel'
import { chooseUsual } from './choice'
import { followTill } from './desk'
import { EventPanel } from './event/event-panel'
import { EventsPanel } from './events/events-panel'
import { useEventInFront } from './events/use-event-in-front'
import { ExchangeStrip } from './exchange/parts'
import { useCounterKeys } from './keys/use-counter-keys'
import { finder } from './seating/find-seats'

const DrawerLine = loadedLater('DrawerLine', () => import('./drawer/drawer-line'), Nothing)

/** The cashier's main screen. The event's id is in the URL, so that it survives a reload. */
export function CounterScreen() {
  const rootRef = useRef<HTMLDivElement>(null)
  useCounterKeys()
  useEffect(() => {
    const root = rootRef.current
    root?.addEventListener('mousedown', leaveFocus)
    return () => root?.removeEventListener('mousedown', leaveFocus)
  }, [])
  const open = (chosen: string) => navigate(counterPath(chosen), { replace: true })
  const eventId = useEventInFront()
  useBackToReservation()
  useEffect(followAltKey, [])
  useEffect(resumeTill, [])
  useEffect(() => followTill(chooseUsual), [])
  useEffect(() => void finder(), [])

  return (
    <div
      ref={rootRef}
      className="grid h-full select-none grid-cols-[var(--list-width)_minmax(0,1fr)_var(--basket-width)] grid-rows-[auto_minmax(0,1fr)_auto]"
    >
      <div className="col-span-3">
        <Slot name="counter-top" />
        <ExchangeStrip />
      </div>
      <div className="row-span-2 narrow:row-span-1 flex min-h-0 min-w-0 flex-col border-line border-r bg-surface">
        <EventsPanel chosenId={eventId} onChoose={open} />
        <Slot name="counter-list" />
        <div className="min-h-9 shrink-0 box-content border-line border-t">
          <DrawerLine />
        </div>
      </div>
      <EventPanel />
      <BasketPanel />
    </div>
  )
}

/**
 * Stops a clicked button from taking the focus. Otherwise the next Enter would press the button instead of completing the
 * sale. Tab works as usual.
 */
function leaveFocus(event: MouseEvent) {
  if (!(event.target instanceof Element) || !event.target.closest('button, [role="listbox"]')) return
  event.preventDefault()
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
}

/** Returns to a reservation's page once its new places are chosen, because the next key presses are meant for that order. */
function useBackToReservation(): void {
  useEffect(
    () =>
      useExchange.subscribe(({ done }, was) => {
        if (done !== was.done && done?.reservedMinor !== undefined) navigate(orderPath(done.orderId))
      }),
    [],
  )
}
