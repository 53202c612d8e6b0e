import { useEffect } from 'react'
import { Link } from 'wouter'
import { readableAddress } from '#shared/base/readable-address'
import { bySurname } from '#shared/customers/surname'
import type { FoundOrders } from '#shared/orders/find-orders'
import { useOutbox } from '../../stores/shown-states'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { FailureCallout } from '../../ui/failure-callout'
import { orderPath } from '../../ui/paths'
import { customersText, eventsText, ordersText } from '../../ui/text/later'
import { useLatest } from '../../ui/use-latest'

const text = eventsText.holders

const readAtOnce = 200

const canBeReached = ({ buyer, customerPhone }: FoundOrders['rows'][number]) =>
  Number(Boolean(customerPhone ?? buyer?.phone ?? buyer?.email))

const holderOf = ({ buyer, customerName }: FoundOrders['rows'][number]) => buyer ?? { name: customerName }

/** Loads the next page of orders in alphabetical order, starting with buyers who have contact details. */
async function readOn(eventId: string, before?: FoundOrders): Promise<FoundOrders> {
  const more: FoundOrders['rows'] = []
  let found = before
  do {
    found = await terminal.orders.find({ of: { by: 'event', eventId }, after: found?.next })
    more.push(...found.rows)
  } while (found.next && more.length < readAtOnce)
  more.sort(
    (one, other) => canBeReached(other) - canBeReached(one) || bySurname(holderOf(one), holderOf(other)),
  )
  return { ...found, rows: [...(before?.rows ?? []), ...more] }
}

/** Lists an event's ticket holders and their contact details. */
export function HoldersCard({ eventId, isPostponed }: { eventId: string; isPostponed: boolean }) {
  const title = isPostponed ? text.title : text.all
  const { answer, state, run } = useLatest(readOn)
  const { hasServer, stop } = useOutbox() ?? {}
  useEffect(() => void run(eventId), [run, eventId])
  if (answer?.rows.length === 0) return null
  return (
    <Card title={title}>
      <div className="grid gap-3 p-4">
        {isPostponed && <p className="text-warn">{hasServer === false ? text.whyAll : text.why}</p>}
        <FailureCallout state={state} />
        <ul
          aria-label={title}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
          tabIndex={0}
          className="grid max-h-80 overflow-y-auto select-text gap-2 wrap-anywhere"
        >
          {answer?.rows.map(({ orderId, number, buyer, customerName, customerPhone, isErased, events }) => (
            <li key={number}>
              <p dir="auto" className="text-label">
                <Link href={orderPath(orderId)} className="rounded-key hover:text-accent hover:underline">
                  {buyer?.name ?? customerName ?? (isErased ? customersText.erased : text.nameless)}
                </Link>
              </p>
              <p className="text-ink-soft text-meta">
                {[
                  number,
                  ordersText.tickets(events.find(event => event.eventId === eventId)?.tickets ?? 0),
                  customerPhone ?? buyer?.phone,
                  readableAddress(buyer?.email),
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </p>
              {isPostponed && hasServer && !stop && buyer?.email && <Tag tone="ok">{text.mailed}</Tag>}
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
