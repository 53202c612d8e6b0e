import { useState } from 'react'
import { useLocation } from 'wouter'
import { isRefusal } from '#shared/contract/refusals'
import type { Event } from '#shared/events/event'
import type { Scheduled } from '#shared/events/make-events'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { Select } from '../../../ui/select'
import { productionText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { whenOf } from './overlap-question'

const text = productionText.card

interface ProductionCardProps {
  event: Event
  /** The other performances that are still to come. */
  others: readonly Scheduled[]
  onChanged(): void
}

/** The other performances of an event's production, and the actions on all of them. */
export function ProductionCard({ event, others, onChanged }: ProductionCardProps) {
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  const [isAsking, setAsking] = useState(false)
  const all = [event, ...others].sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
  const coming = all.filter(({ start, status }) => status !== 'cancelled' && Date.parse(start) > Date.now())
  const drafts = coming.filter(({ status }) => status === 'draft')
  const open = useAction(async () => {
    for (const { eventId } of drafts) await terminal.events.setEventState({ eventId, state: 'on-sale' })
    onChanged()
  })
  const remove = useAction(async () => {
    // This performance goes last, so that its page stays to show a failure.
    for (const one of coming) if (one !== event) await removeUnlessClaimed(one.eventId)
    if (coming.includes(event)) await removeUnlessClaimed(event.eventId)
    navigate('/manage/events')
  })
  return (
    <Card title={text.title}>
      <div className="grid grid-cols-1 gap-2 p-4">
        <Select
          label={text.coming(coming.length)}
          value={event.eventId}
          options={all.map(one => ({ value: one.eventId, label: whenOf(one, timeZone) }))}
          onValue={eventId => navigate(`/manage/events/${eventId}`)}
        />
        {drafts.length > 0 && (
          <Button busy={open.busy} onClick={() => void open.run()}>
            {text.open(drafts.length)}
          </Button>
        )}
        {isAsking ? (
          <>
            <p>{text.removeWhat}</p>
            <Button kind="danger" busy={remove.busy} onClick={() => void remove.run()}>
              {text.confirm}
            </Button>
            <Button autoFocus disabled={remove.busy} onClick={() => setAsking(false)}>
              {text.keep}
            </Button>
          </>
        ) : (
          <Button kind="quiet" onClick={() => setAsking(true)}>
            {text.remove}
          </Button>
        )}
        <FailureCallout state={open.state} />
        <FailureCallout state={remove.state} />
      </div>
    </Card>
  )
}

async function removeUnlessClaimed(eventId: string): Promise<void> {
  try {
    await terminal.events.remove({ eventId })
  } catch (error) {
    if (!isRefusal(error, 'STILL_CLAIMED')) throw error
  }
}
