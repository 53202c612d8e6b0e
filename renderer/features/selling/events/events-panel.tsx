import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import { answersTo } from '#shared/base/folded'
import { isListed } from '#shared/events/event'
import { notify, useExchange, useTill } from '../../../sale/page-till'
import { eventAvailability } from '../../../sale/rules/availability'
import { noticeOf } from '../../../sale/rules/notices'
import { useEvents } from '../../../stores/events'
import { useTimeZone } from '../../../stores/terminal'
import { pause, terminal } from '../../../transport'
import { Chip } from '../../../ui/chip'
import { counterText, named } from '../../../ui/text'
import { useNow } from '../../../ui/use-now'
import { awaitChoice, choiceEnds, useAwaitedChoice } from './awaited-choice'
import { bestMatch } from './best-match'
import { type ListRow, rowsByDay } from './days'
import { EventList } from './event-list'
import { SearchField } from './search-field'
import { useListCursor } from './use-list-cursor'

const debounceMs = 120

interface EventSearch {
  /** The ids of the matching events, best first; undefined when there is no search. */
  found: readonly string[] | undefined
  /** Whether `found` is for the current text rather than an earlier search. */
  isSettled: boolean
}

/** Searches events as `text` is typed. Keeps the old results until the latest ones arrive, to avoid flicker. */
function useEventSearch(text: string): EventSearch {
  const [answer, setAnswer] = useState<{ text: string; found: readonly string[] }>()
  const wanted = text.trim()
  useEffect(() => {
    if (wanted === '') return
    const newer = new AbortController()
    search(wanted, newer.signal).then(
      found => newer.signal.aborted || setAnswer({ text: wanted, found }),
      failure => newer.signal.aborted || notify(noticeOf({ failure, lines: [] })),
    )
    return () => newer.abort()
  }, [wanted])
  if (wanted === '') return { found: undefined, isSettled: true }
  return { found: answer?.found, isSettled: answer?.text === wanted }
}

async function search(text: string, signal: AbortSignal): Promise<readonly string[]> {
  await pause(debounceMs, signal)
  if (signal.aborted) return []
  const { eventIds } = await terminal.events.search({ text, limit: 500 }, { signal })
  return eventIds
}

const listId = 'counter-events'
/** How often the list checks for past events to remove. */
const lookEveryMs = 15 * 60_000

/** Lists every event that can still be sold, by day. The search field, the chips and the arrow keys narrow the list down. */
export function EventsPanel({
  chosenId,
  onChoose,
}: {
  chosenId: string | undefined
  onChoose: (eventId: string) => void
}) {
  const [text, setText] = useState('')
  const [isTyping, setIsTyping] = useState(false)
  const [onlyWithSeats, setOnlyWithSeats] = useState(false)
  const { found, isSettled } = useEventSearch(text)
  const rows = useRows(found, text, onlyWithSeats)
  // Clear the search when the customer's sale ends.
  useEffect(
    () =>
      useTill.subscribe(
        (now, before) =>
          now.lastSale?.orderId !== before.lastSale?.orderId && now.lastSale && !isTyping && setText(''),
      ),
    [isTyping],
  )
  useEffect(() => useExchange.subscribe((now, before) => before.exchange && !now.exchange && setText('')), [])
  const known = useEvents(state => state.known)
  const choose = (eventId: string) => {
    onChoose(eventId)
    // Remove the focus, so that the next key presses go to the sale.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
  }
  const nameOf = (eventId: string) => useEvents.getState().byId.get(eventId)?.name
  const suggestedId = isTyping && found ? bestMatch(rows, found, nameOf) : undefined
  const cursor = useListCursor(rows, { chosenId, suggestedId }, choose)
  useChoiceWhenFound(isSettled, cursor.activeId, choose)

  return (
    <aside aria-label={counterText.events} className="flex min-h-0 grow flex-col overflow-hidden">
      <SearchField
        text={text}
        onText={next => {
          setText(next)
          cursor.reset()
          choiceEnds(false)
        }}
        listId={rows.length > 0 ? listId : undefined}
        activeId={cursor.activeId}
        onKeyDown={event => {
          if (event.key === 'Enter' && !isSettled) {
            event.preventDefault()
            awaitChoice()
          } else cursor.onKeyDown(event)
        }}
        onFocus={() => setIsTyping(true)}
        onBlur={() => {
          setIsTyping(false)
          cursor.reset()
          choiceEnds(false)
        }}
      />
      <div className="flex gap-1.5 px-3 pb-2">
        <Chip pressed={!onlyWithSeats} onClick={() => setOnlyWithSeats(false)}>
          {counterText.all}
        </Chip>
        <Chip pressed={onlyWithSeats} onClick={() => setOnlyWithSeats(true)}>
          {counterText.hasSeats}
        </Chip>
      </div>
      {rows.length > 0 ? (
        <EventList id={listId} rows={rows} chosenId={chosenId} cursor={cursor} onChoose={choose} />
      ) : (
        known && (
          <p role="status" className="px-4 py-6 text-ink-soft">
            {found
              ? counterText.noEventFound(text.trim())
              : onlyWithSeats
                ? counterText.noEventWithSeats
                : counterText.nothingOnSale}
          </p>
        )
      )}
    </aside>
  )
}

/**
 * Makes an awaited choice once the terminal has returned the search results. Until then, the list suggests an event from
 * the previous search.
 */
function useChoiceWhenFound(
  isSettled: boolean,
  foundId: string | undefined,
  onChoose: (eventId: string) => void,
) {
  const due = useAwaitedChoice(({ waiting }) => isSettled && waiting)
  const chooseDue = useEffectEvent(() => {
    choiceEnds(foundId !== undefined)
    if (foundId !== undefined) onChoose(foundId)
  })
  useEffect(() => {
    if (due) chooseDue()
  }, [due])
  useEffect(() => () => choiceEnds(false), [])
}

/** The list's rows. Their order changes only when an event is added, removed or rescheduled, or has been over for a long time. */
function useRows(found: readonly string[] | undefined, text: string, onlyWithSeats: boolean): ListRow[] {
  const timeZone = useTimeZone()
  const ids = useEvents(state => state.ids)
  const withSeats = useIdsWithSeats(onlyWithSeats)
  const now = useNow(lookEveryMs)
  return useMemo(() => {
    const { byId } = useEvents.getState()
    // If any title matches all the words, exclude the events that match only in other fields.
    const byTitle = found?.filter(id => answersTo(text, named(byId.get(id)?.name ?? '')))
    const matching = found && new Set(byTitle?.length ? byTitle : found)
    const shown = ids.flatMap(id => {
      const event = byId.get(id)
      const matches = (!matching || matching.has(id)) && (!withSeats || withSeats.has(id))
      return event && matches && isListed(event, now) ? [event] : []
    })
    return rowsByDay(shown, timeZone)
  }, [ids, found, text, withSeats, timeZone, now])
}

/** The events with places left, if `wanted`. Returns the same set object while its members are unchanged. */
function useIdsWithSeats(wanted: boolean): ReadonlySet<string> | undefined {
  const ids = useEvents(state => {
    if (!wanted) return undefined
    const open = state.ids.filter(id => {
      const event = state.byId.get(id)
      const status = event && eventAvailability(event)
      return status === 'plenty' || status === 'low'
    })
    return open.join(' ')
  })
  return useMemo(() => (ids === undefined ? undefined : new Set(ids.split(' '))), [ids])
}
