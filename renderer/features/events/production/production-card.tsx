import { useLocation } from 'wouter'
import type { Event } from '#shared/events/event'
import type { Scheduled } from '#shared/events/make-events'
import { useTimeZone } from '../../../stores/terminal'
import { Card } from '../../../ui/card'
import { venueNow } from '../../../ui/dates'
import { Select } from '../../../ui/select'
import { productionText } from '../../../ui/text/later'
import { whenOf } from './overlap-question'

const text = productionText.card

interface ProductionCardProps {
  event: Event
  /** The other upcoming performances. */
  others: readonly Scheduled[]
}

/** The other performances of an event's production. */
export function ProductionCard({ event, others }: ProductionCardProps) {
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  const all = [event, ...others].sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
  const coming = all.filter(({ start, status }) => status !== 'cancelled' && Date.parse(start) > venueNow())
  return (
    <Card title={text.title}>
      <div className="grid grid-cols-1 gap-2 p-4">
        <Select
          label={text.coming(coming.length)}
          value={event.eventId}
          options={all.map(one => ({ value: one.eventId, label: whenOf(one, timeZone) }))}
          onValue={eventId => navigate(`/manage/events/${eventId}`)}
        />
      </div>
    </Card>
  )
}
