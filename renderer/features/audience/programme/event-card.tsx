import { Heart } from 'lucide-react'
import type { KioskEvent } from '#shared/audience/contract'
import { classes } from '../../../ui/classes'
import { cardLook } from '../parts/controls'
import { useLists } from '../state/customer'
import { useEvents } from '../state/open-window'
import { usePoster } from '../state/pictures'
import { go } from '../state/visit'
import { dayOf, money, named, placesLeft, text, timeOf } from '../words'

/** A card shows the number of places left once that number falls to this threshold. */
const fewPlaces = 12

/** Events of the same type share a colour, like the posters for a series. The golden angle keeps the hues apart. */
function posterOf(typeNumber: number): string {
  const hue = 300 + typeNumber * 137.5
  return `linear-gradient(135deg, oklch(0.44 0.11 ${hue}), oklch(0.28 0.07 ${hue + 20}))`
}

function warningOf({ status, left, access }: KioskEvent): string | undefined {
  if (status !== 'on-sale') return text.whyNot[status === 'cancelled' ? 'cancelled' : 'closed']
  return left <= fewPlaces ? placesLeft({ left, access }) : undefined
}

export function EventCards({ events, withDay = false }: { events: KioskEvent[]; withDay?: boolean }) {
  const all = useEvents(state => state.events)
  const types = [...new Set([...(all?.values() ?? [])].map(({ type }) => type))].sort()
  return (
    <ul className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,--spacing(62)),1fr))] gap-3">
      {events.map(event => (
        <li key={event.eventId} className="grid">
          <EventCard event={event} withDay={withDay} poster={posterOf(types.indexOf(event.type))} />
        </li>
      ))}
    </ul>
  )
}

function EventCard({ event, withDay, poster }: { event: KioskEvent; withDay: boolean; poster: string }) {
  const { eventId, name, presenter, type, location, start, end, fromMinor, currency } = event
  const isFavourite = useLists(state => state.favourites.includes(eventId))
  const { hasPoster, url } = usePoster(event)
  const warning = warningOf(event)
  return (
    <button
      type="button"
      onClick={() => go({ is: 'event', eventId })}
      className={classes(
        cardLook,
        'flex flex-col overflow-hidden text-left transition-transform active:scale-[0.98]',
      )}
    >
      {hasPoster && (
        <span className="aspect-40/21 w-full bg-sunken">
          {url && <img src={url} alt="" className="w-full" />}
        </span>
      )}
      <span
        className={classes(
          'flex w-full grow flex-col gap-1 p-4',
          hasPoster ? 'pb-0' : 'min-h-27 text-on-accent',
        )}
        style={hasPoster ? undefined : { background: poster }}
      >
        <span className="flex items-baseline gap-2">
          <time className="shrink-0 text-figure">{timeOf(start)}</time>
          <span className="grow">
            {[withDay && dayOf(start), end && text.programme.until(dayOf(end))].filter(Boolean).join(' ')}
          </span>
          {isFavourite && (
            <Heart aria-label={text.event.favourite} className="size-4 shrink-0 fill-current" />
          )}
          <bdi className="line-clamp-1 font-semibold text-meta uppercase tracking-wider">{named(type)}</bdi>
        </span>
        <bdi className="mt-auto line-clamp-3 text-title">{named(name)}</bdi>
        <bdi className="line-clamp-1 min-h-5">{presenter}</bdi>
      </span>
      <span className="flex w-full items-baseline justify-between gap-3 px-4 py-2.5">
        <bdi className="line-clamp-1 text-ink-soft">{named(location)}</bdi>
        <span className={classes('shrink-0 font-semibold', warning && 'text-warn')}>
          {warning ?? (fromMinor !== undefined && text.programme.from(money(fromMinor, currency)))}
        </span>
      </span>
    </button>
  )
}
