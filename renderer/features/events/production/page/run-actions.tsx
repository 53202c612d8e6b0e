import { useState } from 'react'
import { useLocation } from 'wouter'
import { isRefusal } from '#shared/contract/refusals'
import type { ProductionDate } from '#shared/events/productions'
import { terminal } from '../../../../transport'
import { Button } from '../../../../ui/button'
import { venueNow } from '../../../../ui/dates'
import { FailureCallout } from '../../../../ui/failure-callout'
import { productionText } from '../../../../ui/text/later'
import { useAction } from '../../../../ui/use-action'

const text = productionText.card

/** Bulk actions that a manager can apply to all upcoming dates. */
export function RunActions({ dates, onChanged }: { dates: readonly ProductionDate[]; onChanged(): unknown }) {
  const [, navigate] = useLocation()
  const [isAsking, setAsking] = useState(false)
  const coming = dates.filter(({ start, isOpen }) => isOpen && Date.parse(start) > venueNow())
  const drafts = coming.filter(({ status }) => status === 'draft')
  const open = useAction(async () => {
    for (const { eventId } of drafts) await terminal.events.setEventState({ eventId, state: 'on-sale' })
    onChanged()
  })
  const remove = useAction(async () => {
    for (const { eventId } of coming) await removeUnlessClaimed(eventId)
    navigate('/manage/events')
  })
  if (coming.length === 0) return null
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-2 bg-sunken px-4 py-2">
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
  )
}

async function removeUnlessClaimed(eventId: string): Promise<void> {
  try {
    await terminal.events.remove({ eventId })
  } catch (error) {
    if (!isRefusal(error, 'STILL_CLAIMED') && !isRefusal(error, 'EVENT_STAYS')) throw error
  }
}
