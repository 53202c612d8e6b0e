import { useEffect, useState } from 'react'
import type { House } from '#shared/contract/events'
import type { EventChoices } from '#shared/contract/make-events'
import { countSlots, slotState } from '#shared/domain/occupancy'
import { showHouse, useHouse } from '../../../stores/house'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { dayAndTime } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { eventsText } from '../../../ui/text'
import { useAction } from '../../../ui/use-action'
import { SaveBar } from '../save-bar'
import { draftOf, type EventDraft, saysTheSame } from './draft'
import { EventForm } from './event-form'
import { HoldersCard } from './holders-card'
import { MoveLink } from './move-link'
import { BackLink } from './new-event-page'
import { SaleCard } from './sale-card'
import { stepsBetween } from './steps'
import { hasBuyers, totalsOf } from './totals'
import { useChoices } from './use-choices'

const text = eventsText
/** The feed delivers a change in milliseconds. This limit ends the wait if somebody else edits the event meanwhile. */
const shownWithinMs = 1_000

/** One event, live: its form and its sales. */
export function EventPage({ eventId }: { eventId: string }) {
  const house = useHouse()
  useEffect(() => showHouse(eventId), [eventId])
  const shown = house.status === 'shown' && house.eventId === eventId ? house.house : undefined
  const { choices, state } = useChoices(JSON.stringify(shown?.event.plan))
  const timeZone = useTimeZone()
  const when = shown && dayAndTime(shown.event.start, Date.now(), timeZone)
  return (
    <Page
      title={shown?.event.name ?? text.title}
      // The name is not enough: the same play runs on many evenings.
      intro={shown ? `${when} · ${shown.event.location}` : ''}
      before={<BackLink />}
    >
      <FailureCallout state={state} />
      {house.status === 'not-found' && <Callout tone="warn" title={text.notFound} />}
      {shown && choices && <LiveEvent key={eventId} house={shown} choices={choices} />}
    </Page>
  )
}

function LiveEvent({ house, choices }: { house: House; choices: EventChoices }) {
  const timeZone = useTimeZone()
  const { eventId } = house.event
  const now = draftOf(house, timeZone)
  /** The event when editing began, and the edited draft. Without edits, the form follows the live event. */
  const [edited, setEdited] = useState<{ seen: EventDraft; wanted: EventDraft }>()
  // The ticket holders stay listed after a new start time is saved: they still have to be told.
  const [firstStart] = useState(now.details.start)
  const [saved, setSaved] = useState(false)
  const draft = edited?.wanted ?? now
  const isDirty = edited !== undefined && !saysTheSame(edited.seen, edited.wanted)
  const isCancelled = house.event.status === 'cancelled'
  const isMeanwhile = isDirty && !saysTheSame(edited.seen, now)

  const action = useAction(async (seen: EventDraft, wanted: EventDraft) => {
    for (const step of stepsBetween(eventId, seen, wanted, timeZone)) await step(terminal.events)
    await untilShown(eventId, wanted, timeZone)
    setEdited(undefined)
    setSaved(true)
  })

  return (
    <EventForm
      {...{ draft, choices }}
      standing={{
        start: now.details.start,
        claimed: claimedOf(house),
        hasBuyers: hasBuyers(totalsOf(house)),
      }}
      aboutPlan={!isCancelled && <MoveLink event={house.event} choices={choices} />}
      made={new Set(house.ticketTypes.map(({ type }) => type))}
      onDraft={wanted => {
        setSaved(false)
        setEdited({ seen: edited?.seen ?? now, wanted })
      }}
      onSend={() => void (edited && action.run(edited.seen, edited.wanted))}
      locked={isCancelled}
      aside={
        draft.details.start === firstStart ? (
          <SaleCard house={house} />
        ) : (
          <div className="grid gap-3">
            <HoldersCard eventId={eventId} />
            <SaleCard house={house} />
          </div>
        )
      }
      bar={
        <SaveBar
          label={text.bar.label}
          state={action.state}
          says={barSays({ isCancelled, isMeanwhile, isDirty, saved })}
        >
          <Button disabled={!isDirty || action.busy} onClick={() => setEdited(undefined)}>
            {text.bar.discard}
          </Button>
          <Button type="submit" kind="primary" disabled={!isDirty} busy={action.busy}>
            {text.bar.save}
          </Button>
        </SaveBar>
      }
    />
  )
}

/** The form's state, as a sentence. */
function barSays(form: {
  isCancelled: boolean
  isMeanwhile: boolean
  isDirty: boolean
  saved: boolean
}): string {
  const { bar } = text
  if (form.isCancelled) return bar.cancelled
  if (form.isMeanwhile) return `${bar.meanwhile} ${bar.theirs}`
  if (form.isDirty) return bar.dirty
  return form.saved ? bar.saved : bar.clean
}

/** Waits until the live event has the saved values; otherwise the form would briefly show the old ones. */
function untilShown(eventId: string, wanted: EventDraft, timeZone: string): Promise<void> {
  const isShown = (state: ReturnType<typeof useHouse.getState>) =>
    state.status === 'shown' &&
    stepsBetween(eventId, draftOf(state.house, timeZone), wanted, timeZone).length === 0
  return new Promise(resolve => {
    const end = () => {
      stop()
      clearTimeout(limit)
      resolve()
    }
    const stop = useHouse.subscribe(state => isShown(state) && end())
    const limit = setTimeout(end, shownWithinMs)
    if (isShown(useHouse.getState())) end()
  })
}

/** The number of claimed places in each area, not counting withdrawn slots. */
function claimedOf({ areas }: House): Map<string, number> {
  return new Map(
    areas.map(({ area, states }) => {
      const withdrawn = area.kind === 'general-admission' ? (area.withdrawn ?? []) : []
      const blocked = withdrawn.filter(slot => states[slot] === slotState.blocked).length
      return [area.areaId, states.length - countSlots(states, slotState.free) - blocked]
    }),
  )
}
