import { ArrowLeft } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { EventChoices } from '#shared/contract/make-events'
import { slugOf } from '#shared/domain/event-details'
import { newId } from '#shared/domain/ids'
import { showHouse, useHouse } from '../../../stores/house'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { eventsText } from '../../../ui/text'
import { useAction } from '../../../ui/use-action'
import { SaveBar } from '../save-bar'
import { copyOf, draftOf, type EventDraft, emptyDraft } from './draft'
import { EventForm } from './event-form'
import { makeEvent } from './steps'
import { useChoices } from './use-choices'

const text = eventsText
const nothingStands = { claimed: new Map<string, number>() }
const nothingMade = new Set<string>()

/** The form for a new event. `copied` is the id of an event to copy. */
export function NewEventPage({ copied }: { copied?: string | undefined }) {
  const { choices, state } = useChoices()
  const timeZone = useTimeZone()
  const house = useHouse()
  useEffect(() => showHouse(copied), [copied])
  const original = house.status === 'shown' && house.eventId === copied ? house.house : undefined
  const isReady = choices && (copied === undefined || original)
  return (
    <Page title={original ? text.copyTitle(original.event.name) : text.newTitle} before={<BackLink />}>
      <FailureCallout state={state} />
      {copied !== undefined && house.status === 'not-found' && <Callout tone="warn" title={text.notFound} />}
      {choices && choices.venueId === undefined ? (
        <Callout tone="warn" title={text.noHouse.title}>
          {text.noHouse.body}{' '}
          <Link href="/manage/settings" className="text-accent underline">
            {text.noHouse.link}
          </Link>
        </Callout>
      ) : (
        isReady && (
          <NewEvent
            choices={choices}
            first={original ? copyOf(draftOf(original, timeZone)) : emptyDraft(choices)}
          />
        )
      )}
    </Page>
  )
}

function NewEvent({ choices, first }: { choices: EventChoices; first: EventDraft }) {
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  const [draft, setDraft] = useState(first)
  // Keeps the ids, so that a retry after a lost answer does not create a second event.
  const begun = useRef<{ operationId: string; eventId: string; first: EventDraft }>(undefined)
  const action = useAction(async (sent: EventDraft, status: 'draft' | 'on-sale') => {
    begun.current ??= { operationId: newId(), eventId: newEventId(sent.details.name), first: sent }
    const { first, ...ids } = begun.current
    await makeEvent(terminal.events, { ...ids, status }, { first, sent }, timeZone)
    navigate(`/manage/events/${ids.eventId}`)
  })
  return (
    <EventForm
      {...{ draft, choices }}
      standing={nothingStands}
      made={nothingMade}
      onDraft={setDraft}
      onSend={how => void action.run(draft, how === 'draft' ? 'draft' : 'on-sale')}
      bar={
        <SaveBar label={text.bar.label} says="" state={action.state}>
          <Button type="submit" value="draft" busy={action.busy}>
            {text.bar.saveDraft}
          </Button>
          <Button type="submit" value="on-sale" kind="primary" busy={action.busy}>
            {text.bar.create}
          </Button>
        </SaveBar>
      }
    />
  )
}

/** A unique id that is readable in the keyspace and in addresses. */
function newEventId(name: string): string {
  return `${slugOf(name).slice(0, 24).replace(/-+$/, '') || 'event'}-${newId().slice(-6)}`
}

export function BackLink() {
  return (
    <Link
      href="/manage/events"
      aria-label={text.back}
      title={text.back}
      className="-ml-1.5 grid size-8 place-items-center rounded-control text-ink-soft hover:bg-hover hover:text-ink"
    >
      <ArrowLeft size={16} aria-hidden />
    </Link>
  )
}
