import { Bell, Heart } from 'lucide-react'
import { Key, Picker } from '../parts/controls'
import { changeLists, useLists } from '../state/customer'
import { useEvents } from '../state/open-window'
import { boxOffice, go, useVisit } from '../state/visit'
import { text } from '../words'

const usualLimits = [5, 10, 20, 50, 100]

/** Adds an event to the customer's favourites and subscribes to its news. A signed-out customer is asked to sign in first. */
export function Follow({ eventId }: { eventId: string }) {
  const isSignedIn = useVisit(state => state.customer !== undefined)
  const isFavourite = useLists(state => state.favourites.includes(eventId))
  const subscription = useLists(state =>
    state.subscriptions.find(subscription => subscription.eventId === eventId),
  )
  const change = (send: () => Promise<unknown>) => () =>
    isSignedIn ? changeLists(send()) : go({ is: 'sign-in', eventId })
  return (
    <div className="flex flex-wrap gap-2">
      <Key
        icon={Heart}
        aria-pressed={isFavourite}
        onClick={change(() => boxOffice.setFavourite({ eventId, is: !isFavourite }))}
      >
        {text.event.favourite}
      </Key>
      <Key
        icon={Bell}
        aria-pressed={subscription !== undefined}
        onClick={change(() =>
          subscription ? boxOffice.unsubscribe({ eventId }) : boxOffice.subscribe({ eventId }),
        )}
      >
        {text.event.subscribe}
      </Key>
      {subscription && <LimitPicker {...subscription} />}
    </div>
  )
}

/** Lets a subscriber choose how few places must be left before they are notified. Thresholds already passed are not offered. */
export function LimitPicker({ eventId, limit }: { eventId: string; limit?: number | undefined }) {
  const left = useEvents(state => state.events?.get(eventId)?.left ?? 0)
  const waits = useLists(
    state => state.subscriptions.find(subscription => subscription.eventId === eventId)?.waitsForPlaces,
  )
  const ahead = usualLimits.filter(usualLimit => usualLimit < left)
  const limits = [...new Set([...ahead, ...(limit === undefined ? [] : [limit])])].sort((a, b) => a - b)
  if (waits || limits.length === 0)
    return (
      <p className="self-center text-ink-soft">{waits ? text.waitingList.whenBack : text.event.newsOnly}</p>
    )
  return (
    <Picker
      label={text.event.when}
      value={String(limit ?? '')}
      options={[
        ['', text.event.newsOnly],
        ...limits.map(limit => [String(limit), text.event.whenLeft(limit)] as const),
      ]}
      onValue={value => changeLists(boxOffice.subscribe({ eventId, ...(value && { limit: Number(value) }) }))}
    />
  )
}
