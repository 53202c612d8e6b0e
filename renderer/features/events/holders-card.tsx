import { useEffect } from 'react'
import type { FoundOrders } from '#shared/orders/find-orders'
import { useOutbox } from '../../stores/shown-states'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { FailureCallout } from '../../ui/failure-callout'
import { eventsText, ordersText } from '../../ui/text/later'
import { useLatest } from '../../ui/use-latest'

const text = eventsText.holders

async function readOn(eventId: string, before?: FoundOrders): Promise<FoundOrders> {
  const found = await terminal.orders.find({ of: { by: 'event', eventId }, after: before?.next })
  return { ...found, rows: [...(before?.rows ?? []), ...found.rows] }
}

/** Who has tickets for an event that is being moved, and how to reach them. */
export function HoldersCard({ eventId }: { eventId: string }) {
  const { answer, state, run } = useLatest(readOn)
  const hasServer = useOutbox()?.hasServer
  useEffect(() => void run(eventId), [run, eventId])
  if (answer?.rows.length === 0) return null
  return (
    <Card title={text.title}>
      <div className="grid gap-3 p-4">
        <p className="text-warn">{hasServer === false ? text.whyAll : text.why}</p>
        <FailureCallout state={state} />
        <ul aria-label={text.title} className="grid select-text gap-2 wrap-anywhere">
          {answer?.rows.map(({ number, buyer, customerName, customerPhone, events }) => (
            <li key={number}>
              <p dir="auto" className="text-label">
                {buyer?.name ?? customerName ?? text.nameless}
              </p>
              <p className="text-ink-soft text-meta">
                {[
                  number,
                  ordersText.tickets(events.find(own => own.eventId === eventId)?.tickets ?? 0),
                  customerPhone ?? buyer?.phone,
                  buyer?.email,
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </p>
              {hasServer && buyer?.email && <Tag tone="ok">{text.mailed}</Tag>}
            </li>
          ))}
        </ul>
        {answer?.next && (
          <Button busy={state.status === 'busy'} onClick={() => run(eventId, answer)}>
            {text.more}
          </Button>
        )}
      </div>
    </Card>
  )
}
