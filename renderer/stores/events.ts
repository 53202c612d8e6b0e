import { useEffect, useState } from 'react'
import { create } from 'zustand'
import type { AnnouncedEvent, EventSummary } from '#shared/events/contract'
import { terminal } from '../transport'
import { type FeedOptions, followFeed } from './follow-feed'
import { feedRefused } from './session'

/** Every event that has not ended. `ids` are sorted by start, then by name. */
export interface EventsState<Row = EventSummary> {
  /** False until the first snapshot arrives. Until then, an empty list does not mean that nothing is on sale. */
  known: boolean
  byId: ReadonlyMap<string, Row>
  ids: readonly string[]
}

export const noEvents: EventsState<never> = { known: false, byId: new Map<string, never>(), ids: [] }

export const useEvents = create<EventsState>(() => noEvents)

export const inOrder = <Row>({ ids, byId }: EventsState<Row>): Row[] => ids.flatMap(id => byId.get(id) ?? [])

/** A hook that returns one event from the list; undefined if the event has ended or is unknown. */
export const useEvent = (eventId: string | undefined): EventSummary | undefined =>
  useEvents(state => (eventId === undefined ? undefined : state.byId.get(eventId)))

/** Subscribes to the list of events for staff. */
export function followEvents(): () => void {
  const stop = followList<EventSummary>(
    (resume, signal) => terminal.events.feed({ resume }, { signal }),
    useEvents.setState,
  )
  return () => {
    stop()
    // Keep the rows, because the next user may take over the basket, but make the counter wait for fresh rows.
    useEvents.setState({ known: false })
  }
}

/** A hook that subscribes to the public list of events. */
export function useProgramme(): EventsState<AnnouncedEvent> {
  const [state, setState] = useState<EventsState<AnnouncedEvent>>(noEvents)
  useEffect(
    () =>
      followList<AnnouncedEvent>(
        (resume, signal) => terminal.events.programme({ resume }, { signal }),
        setState,
      ),
    [],
  )
  return state
}

/** The minimum time between list updates. Users could not read faster updates anyway. */
const pictureMs = 200

type RowChanges<Row> = { changed: readonly Row[]; removed: readonly string[] }

/** The feed resends an event on every sale, so updates are batched. */
function followList<Row extends AnnouncedEvent>(
  open: FeedOptions<{ events: readonly Row[] }, RowChanges<Row>>['open'],
  update: (next: (state: EventsState<Row>) => EventsState<Row>) => void,
): () => void {
  let waiting: RowChanges<Row>[] = []
  let shownAt = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  const show = () => {
    timer = undefined
    shownAt = performance.now()
    const taken = waiting
    waiting = []
    update(state => taken.reduce((now, { changed, removed }) => withEvents(now, changed, removed), state))
  }
  const stop = followFeed({
    open,
    onSnapshot: ({ events }) => {
      waiting = []
      update(() => eventsOf(events))
    },
    onChange: change => {
      waiting.push(change)
      timer ??= setTimeout(show, Math.max(0, shownAt + pictureMs - performance.now()))
    },
    onRefused: feedRefused,
  })
  return () => {
    clearTimeout(timer)
    stop()
  }
}

/** The state after a snapshot. */
export function eventsOf<Row extends AnnouncedEvent>(events: readonly Row[]): EventsState<Row> {
  return withEvents<Row>({ ...noEvents, known: true }, events, [])
}

/** Applies `changed` and `removed` to `state`. Sorts again only if the order may have changed. */
export function withEvents<Row extends AnnouncedEvent>(
  state: EventsState<Row>,
  changed: readonly Row[],
  removed: readonly string[],
): EventsState<Row> {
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

function sortedIds(byId: ReadonlyMap<string, AnnouncedEvent>): string[] {
  return [...byId.values()]
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start) || a.name.localeCompare(b.name))
    .map(event => event.eventId)
}
