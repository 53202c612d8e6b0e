import { useEffect } from 'react'
import { Link } from 'wouter'
import type { EventChoices } from '#shared/events/make-events'
import { showInventory, useInventory } from '../../stores/inventory'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { fullMoment } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { eventsText, productionText } from '../../ui/text/later'
import { BackLink } from '../settings/parts/back-link'
import { copyOf, draftOf } from './draft'
import { NewEvent } from './new-event'
import { type EventLayoutId, firstDraft, fittingItsPlan } from './on-plan'
import { useChoices } from './use-choices'

const text = eventsText

interface NewEventPageProps {
  /** The id of an event to copy. */
  copied?: string | undefined
  /** The copy uses a date pattern. The other times keep the same offset from the start as in the original. */
  isSeries?: boolean
  /** The initial layout. */
  layout?: EventLayoutId
}

/** The form for a new event. */
export function NewEventPage({ copied, isSeries = false, layout }: NewEventPageProps) {
  const { choices, state, again } = useChoices()
  const timeZone = useTimeZone()
  const inventory = useInventory()
  useEffect(() => showInventory(copied), [copied])
  const original =
    inventory.status === 'shown' && inventory.eventId === copied ? inventory.inventory : undefined
  const isReady = choices && (copied === undefined || original)
  const origin = JSON.stringify([copied, isSeries, layout])
  const titleOf = isSeries ? productionText.addTitle : text.copyTitle
  const first = (offered: EventChoices) => {
    if (!original) return firstDraft(offered, layout)
    const draft = draftOf(original, timeZone)
    return fittingItsPlan({ ...copyOf(draft, offered), ...(isSeries && { details: draft.details }) }, offered)
  }
  return (
    <Page
      title={original ? titleOf(original.event.name) : text.newTitle}
      intro={original ? productionText.addFrom(fullMoment(original.event.start, timeZone)) : ''}
      before={<BackLink href="/manage/events" label={text.back} />}
    >
      <FailureCallout state={state} />
      {copied !== undefined && inventory.status === 'not-found' && (
        <Callout tone="warn" title={text.notFound} />
      )}
      {choices && choices.venueId === undefined ? (
        <Callout tone="warn" title={text.noVenue.title}>
          {text.noVenue.body}{' '}
          <Link href="/manage/setup" className="text-accent underline">
            {text.noVenue.link}
          </Link>
        </Callout>
      ) : (
        isReady && (
          <NewEvent {...{ origin, choices, original, isSeries }} first={first(choices)} onFailed={again} />
        )
      )}
    </Page>
  )
}
