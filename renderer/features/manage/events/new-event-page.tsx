import { ArrowLeft } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { House } from '#shared/contract/events'
import type { EventChoices } from '#shared/contract/make-events'
import { slugOf } from '#shared/domain/event-details'
import { newId } from '#shared/domain/ids'
import { showHouse, useHouse } from '../../../stores/house'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { CheckBox } from '../../../ui/check-box'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { eventsText } from '../../../ui/text'
import { useAction } from '../../../ui/use-action'
import { SaveBar } from '../save-bar'
import { copyOf, draftOf, type EventDraft } from './draft'
import { EventForm } from './event-form'
import { firstDraft, isSameLayout, type LayoutId, onPublished } from './on-plan'
import { makeEvent } from './steps'
import { totalsOf } from './totals'
import { useChoices } from './use-choices'

const text = eventsText
const nothingStands = { claimed: new Map<string, number>() }
const nothingMade = new Set<string>()

interface NewEventPageProps {
  /** The id of an event to copy. */
  copied?: string | undefined
  /** The layout to begin with. */
  layout?: LayoutId
}

/** The form for a new event. */
export function NewEventPage({ copied, layout }: NewEventPageProps) {
  const { choices, state, again } = useChoices()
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
            {...{ choices, original }}
            first={original ? copyOf(draftOf(original, timeZone)) : firstDraft(choices, layout)}
            onRefused={again}
          />
        )
      )}
    </Page>
  )
}

interface NewEventProps {
  choices: EventChoices
  first: EventDraft
  original: House | undefined
  /** The choices may be out of date. */
  onRefused(): void
}

function NewEvent({ choices, first, original, onRefused }: NewEventProps) {
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  const [typed, setDraft] = useState(first)
  const draft = onPublished(typed, choices)
  const [firstPlan] = useState(first.plan)
  const [keepsBlocks, setKeepsBlocks] = useState(true)
  const blocked = original ? totalsOf(original).blocked : 0
  const blocksOf = keepsBlocks && blocked > 0 ? original?.event.eventId : undefined
  // Keeps the ids, so that a retry after a lost answer does not create a second event.
  const begun = useRef<{ operationId: string; eventId: string; first: EventDraft }>(undefined)
  const action = useAction(async (sent: EventDraft, status: 'draft' | 'on-sale') => {
    begun.current ??= { operationId: newId(), eventId: newEventId(sent.details.name), first: sent }
    const { first, ...ids } = begun.current
    await makeEvent(terminal.events, { ...ids, status, blocksOf }, { first, sent }, timeZone)
    navigate(`/manage/events/${ids.eventId}`)
  })
  return (
    <EventForm
      {...{ draft, choices }}
      standing={nothingStands}
      made={nothingMade}
      onDraft={setDraft}
      onSend={async how => (await action.run(draft, how === 'draft' ? 'draft' : 'on-sale')) || onRefused()}
      aboutPlan={
        <>
          {firstPlan &&
            draft.plan &&
            isSameLayout(firstPlan, draft.plan) &&
            firstPlan.version !== draft.plan.version && (
              <Callout tone="warn" title={text.plan.replaced(firstPlan.version, draft.plan.version)} />
            )}
          {blocked > 0 && (
            <CheckBox
              label={text.plan.keepBlocks(blocked)}
              checked={keepsBlocks}
              onChecked={setKeepsBlocks}
            />
          )}
        </>
      }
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
