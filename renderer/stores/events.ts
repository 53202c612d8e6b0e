import { create } from 'zustand'
import type { EventSummary } from '#shared/contract/events'
import { terminal } from '../transport'
import { followFeed } from './follow-feed'

/** Every event that has not ended. `ids` are sorted by start, then by name. */
export interface EventsState {
  /** False until the first snapshot. Only after that does an empty list mean that nothing is on sale. */
  known: boolean
  byId: ReadonlyMap<string, EventSummary>
  ids: readonly string[]
}

export const noEvents: EventsState = { known: false, byId: new Map(), ids: [] }

export const useEvents = create<EventsState>(() => noEvents)

/** One event of the list, as a hook; undefined when it has ended or was never there. */
export const useEvent = (eventId: string | undefined): EventSummary | undefined =>
  useEvents(state => (eventId === undefined ? undefined : state.byId.get(eventId)))

/** The shortest time between two updates of the list: nobody reads faster. */
const pictureMs = 200

type Change = { changed: readonly EventSummary[]; removed: readonly string[] }

/** Follows the list of events. The feed resends an event at each of its sales, so updates are batched. */
export function followEvents(): () => void {
  let waiting: Change[] = []
  let shownAt = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  const show = () => {
    timer = undefined
    shownAt = performance.now()
    const taken = waiting
    waiting = []
    useEvents.setState(state =>
      taken.reduce((now, { changed, removed }) => withEvents(now, changed, removed), state),
    )
  }
  const stop = followFeed({
    open: (resume, signal) => terminal.events.feed({ resume }, { signal }),
    onSnapshot: ({ events }) => {
      waiting = []
      useEvents.setState(eventsOf(events))
    },
    onChange: (change: Change) => {
      waiting.push(change)
      timer ??= setTimeout(show, Math.max(0, shownAt + pictureMs - performance.now()))
    },
  })
  return () => {
    clearTimeout(timer)
    stop()
  }
}

/** The state after a snapshot. */
export function eventsOf(events: readonly EventSummary[]): EventsState {
  return withEvents({ ...noEvents, known: true }, events, [])
}

/** Applies `changed` and `removed` to `state`. Sorts again only if the order may have changed. */
export function withEvents(
  state: EventsState,
  changed: readonly EventSummary[],
  removed: readonly string[],
): EventsState {
  const byId = new Map(state.byId)
  let reordered = removed.length > 0
  for (const event of changed) {
    const before = byId.get(event.eventId)
    if (before?.start !== event.start || before.name !== event.name) reordered = true
    byId.set(event.eventId, event)
  }
  for (const eventId of removed) byId.delete(eventId)
  return { known: state.known, byId, ids: reordered ? sortedIds(byId) : state.ids }
}

function sortedIds(byId: ReadonlyMap<string, EventSummary>): string[] {
  return [...byId.values()]
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start) || a.name.localeCompare(b.name))
    .map(event => event.eventId)
}
