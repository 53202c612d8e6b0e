import { ArrowLeft } from 'lucide-react'
import { type ReactNode, useSyncExternalStore } from 'react'
import type { Event } from '#shared/events/event'
import { Heading, Key } from '../parts/controls'
import { firstsOf } from '../parts/tickets'
import { useVisit } from '../state/visit'
import { momentOf, money, named, text } from '../words'

/** Below Tailwind's `sm`. */
const phone = matchMedia('(width < 40rem)')

function onResize(listener: () => void) {
  phone.addEventListener('change', listener)
  return () => phone.removeEventListener('change', listener)
}

export const useIsPhone = () => useSyncExternalStore(onResize, () => phone.matches)

interface FullScreenPlanProps {
  event: Event
  warning: string | false
  onClose(): void
  children: ReactNode
}

/** Gives the seating plan a phone's whole screen, with one line for the performance and one for the basket. */
export function FullScreenPlan({ event, warning, onClose, children }: FullScreenPlanProps) {
  const basket = useVisit(state => state.basket)
  const lines = basket?.lines ?? []
  const isMixed = lines.some(({ eventId }) => eventId !== event.eventId)
  return (
    <div data-full-screen className="flex min-h-0 grow flex-col bg-surface">
      <div className="flex items-center gap-1 p-1.5">
        <Key kind="quiet" icon={ArrowLeft} aria-label={text.close} onClick={onClose} />
        <Heading className="min-w-0 text-left">
          <span className="block truncate text-tender">{named(event.name)}</span>
          <span className="block font-normal text-base text-ink-soft">{momentOf(event.start)}</span>
        </Heading>
      </div>
      {children}
      <section
        aria-label={text.basket.title}
        className="flex items-center gap-2 border-line border-t px-3 py-2"
      >
        <p className="grow text-tender">
          {text.tickets(lines.length)}
          {basket && ` · ${money(basket.totalMinor, basket.currency)}`}
          {isMixed &&
            firstsOf(lines).map(({ eventId, eventName, eventStart }) => (
              <span key={eventId} className="block text-meta">
                <bdi>{named(eventName)}</bdi> {momentOf(eventStart)}
              </span>
            ))}
          <span role="status" className="block text-meta text-warn">
            {warning}
          </span>
        </p>
        <Key kind="primary" className="shrink-0" onClick={onClose}>
          {text.seats.onward}
        </Key>
      </section>
    </div>
  )
}
