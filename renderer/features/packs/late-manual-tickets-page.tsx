import { useEffect } from 'react'
import { useParams } from 'wouter'
import { showInventory, useInventory } from '../../stores/inventory'
import { useTimeZone } from '../../stores/terminal'
import { dayAndTime, venueNow } from '../../ui/dates'
import { Page } from '../../ui/page'
import { decodedPart } from '../../ui/paths'
import { eventsText } from '../../ui/text/later'
import { BackLink } from '../settings/parts/back-link'
import { ManualTicketsCard } from './manual-tickets-card'

/** The manual tickets for a performance that is no longer listed in Front of house. */
export function LateManualTicketsPage() {
  const eventId = decodedPart(useParams<{ eventId: string }>().eventId)
  const inventory = useInventory()
  const timeZone = useTimeZone()
  useEffect(() => showInventory(eventId), [eventId])
  const event =
    inventory.status === 'shown' && inventory.eventId === eventId ? inventory.inventory.event : undefined
  return (
    <Page
      title={event?.name ?? eventsText.title}
      intro={event && dayAndTime(event.start, venueNow(), timeZone)}
      before={<BackLink href="/manage/events" label={eventsText.back} />}
    >
      {event && <ManualTicketsCard event={event} />}
    </Page>
  )
}
