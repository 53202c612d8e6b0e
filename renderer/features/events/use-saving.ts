import { useState } from 'react'
import type { Event } from '#shared/events/event'
import type { EventDetails } from '#shared/events/event-details'
import type { Scheduled } from '#shared/events/make-events'
import { productionOf } from '#shared/events/production-of'
import { overlapsOf } from '#shared/events/schedule'
import { useInventory } from '../../stores/inventory'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { useAction } from '../../ui/use-action'
import { unsavedDrafts } from '../../ui/use-unsaved'
import { draftOf, type EventDraft, saysTheSame } from './draft'
import type { Overlap } from './production/overlap-question'
import { bookingOf } from './production/placing'
import { gapFillers, pricedBy, sharedChanges, usualReach } from './production/reach'
import { useLacking } from './production/use-lacking'
import { stepsBetween } from './steps'

/** The feed delivers a change within milliseconds. This timeout ends the wait if another user edits the event concurrently. */
const shownWithinMs = 1_000

/** The event as it was when editing began, both as stored and as a draft, and the edited draft. */
type EventDraftEdit = Record<'seen' | 'wanted', EventDraft> & { stored: EventDetails }
const useUnsaved = unsavedDrafts<EventDraftEdit>(({ seen, wanted }) => !saysTheSame(seen, wanted))

/** Tracks the edits in an event's form, and saves them to the event and to `others` in its production. */
export function useSaving(event: Event, others: readonly Scheduled[], onSaved: () => void) {
  const timeZone = useTimeZone()
  const { eventId } = event
  const productionId = productionOf(event)
  const [edited, setEdited] = useUnsaved(eventId)
  const lacking = useLacking(
    productionId,
    others,
    edited !== undefined && gapFillers(edited.seen, edited.wanted).length > 0,
  )
  const [reach, setReach] = useState(usualReach)
  const changesIn = ({ seen, wanted }: EventDraftEdit) =>
    sharedChanges(seen, wanted, reach.gaps && lacking.length > 0)
  const [overlaps, setOverlaps] = useState<Overlap[]>([])
  /** `skipped` is the number of selected performances whose prices could not be updated. */
  const [saved, setSaved] = useState<{ skipped: number }>()
  const edit = (next: EventDraftEdit | undefined) => {
    setSaved(undefined)
    setOverlaps([])
    setEdited(() => next)
    if (!next) setReach(usualReach)
  }

  const overlapsAfter = async ({ seen, wanted }: EventDraftEdit) => {
    const fields = ['start', 'end', 'location'] as const
    if (fields.every(field => seen.details[field] === wanted.details[field])) return []
    const { schedule } = await terminal.events.choices()
    return overlapsOf(
      bookingOf(wanted, timeZone),
      schedule.filter(one => one.eventId !== eventId),
    )
  }
  const share = async (form: EventDraftEdit) => {
    const { words, tickets, prices, missing, newTickets, hasTexts, hasPrices } = changesIn(form)
    if (others.length === 0) return []
    if (hasTexts && reach.words) await terminal.events.editProduction({ productionId, words, tickets })
    const { currency } = form.wanted.details
    const steps = [
      { eventIds: missing.length > 0 ? lacking : [], prices: [], newTickets: missing },
      { eventIds: hasPrices ? pricedBy(reach, event, others) : [], prices, newTickets },
    ]
    const skipped: string[] = []
    for (const step of steps.filter(({ eventIds }) => eventIds.length > 0))
      skipped.push(...(await terminal.events.priceProduction({ productionId, currency, ...step })).skipped)
    return [...new Set(skipped)]
  }
  const action = useAction(async (isAnswered: boolean) => {
    if (!edited) return
    const found = isAnswered ? [] : await overlapsAfter(edited)
    setOverlaps(found)
    if (found.length > 0) return
    for (const step of stepsBetween(eventId, edited.seen, edited.wanted, timeZone, edited.stored))
      await step(terminal.events)
    const skipped = await share(edited)
    await untilShown(eventId, edited.wanted, timeZone)
    edit(undefined)
    setSaved({ skipped: skipped.length })
    onSaved()
  })
  return { action, edited, edit, reach, setReach, lacking, changesIn, overlaps, saved }
}

/** Waits until the live event has the saved values; otherwise the form would briefly show the old ones. */
function untilShown(eventId: string, wanted: EventDraft, timeZone: string): Promise<void> {
  const isShown = (state: ReturnType<typeof useInventory.getState>) =>
    state.status === 'shown' &&
    stepsBetween(eventId, draftOf(state.inventory, timeZone), wanted, timeZone).length === 0
  return new Promise(resolve => {
    const end = () => {
      stop()
      clearTimeout(limit)
      resolve()
    }
    const stop = useInventory.subscribe(state => isShown(state) && end())
    const limit = setTimeout(end, shownWithinMs)
    if (isShown(useInventory.getState())) end()
  })
}
