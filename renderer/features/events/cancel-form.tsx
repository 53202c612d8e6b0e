import { useEffect, useRef } from 'react'
import type { Event } from '#shared/events/event'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { useHelpTopic } from '../../ui/help-topic'
import { eventsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import type { Totals } from './totals'

const text = eventsText.cancel

/** Explains what cancelling does and asks for confirmation. The button that changes nothing gets the focus. */
export function CancelForm({
  event: { eventId, name },
  held,
  sold,
  reserved,
  onKeep,
}: { event: Event; onKeep(): void } & Pick<Totals, 'held' | 'sold' | 'reserved'>) {
  useHelpTopic('office/events#close-remove-or-cancel-an-event')
  const keep = useRef<HTMLButtonElement>(null)
  useEffect(() => keep.current?.focus(), [])
  const cancel = useAction(async () => void (await terminal.events.cancel({ eventId })))
  return (
    <fieldset className="grid gap-2.5 rounded-control border border-danger-line bg-danger-soft p-3">
      <legend className="sr-only">{text.title(name)}</legend>
      <p aria-hidden className="text-danger text-label">
        {text.title(name)}
      </p>
      <ul className="grid list-disc gap-1 pl-4 text-ink-soft">
        <li>{text.sale}</li>
        <li>{text.baskets(held)}</li>
        {reserved > 0 && <li>{text.reservations(reserved)}</li>}
        <li>{text.orders(sold)}</li>
      </ul>
      <FailureCallout state={cancel.state} />
      <Button ref={keep} onClick={onKeep}>
        {text.keep}
      </Button>
      <Button kind="danger" busy={cancel.busy} onClick={() => void cancel.run()}>
        {text.confirm}
      </Button>
    </fieldset>
  )
}
