import { useCallback, useState } from 'react'
import { Link } from 'wouter'
import type { FoundOrders, OrderRow } from '#shared/orders/find-orders'
import { extrasOf } from '../../../sale/rules/goods'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { onChoiceKeys } from '../../../ui/customer-choices'
import { dayAndYear } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { Money } from '../../../ui/money'
import { orderPath } from '../../../ui/paths'
import { isCancelledByFile, paidBackMinor, refundedOf, StatusTag } from '../../../ui/status-tag'
import { named } from '../../../ui/text'
import { ordersText, customersText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useAnswer } from '../use-answer'

/** All orders placed by a customer or their merged duplicates, newest first. */
export function HistoryCard({ username }: { username: string }) {
  const pageAfter = useCallback(
    (after?: string) => terminal.orders.find({ of: { by: 'buyer', username }, after }),
    [username],
  )
  const first = useAnswer(pageAfter)
  const [further, setFurther] = useState<FoundOrders[]>([])
  const pages = first.answer ? [first.answer, ...further] : []
  const next = pages.at(-1)?.next
  const more = useAction(async () => setFurther([...further, await pageAfter(next)]))
  // Deduplicate, because an order placed between two page loads makes a row appear on both pages.
  const rows = new Map(pages.flatMap(page => page.rows).map(row => [row.orderId, row]))
  return (
    <Card title={text.history}>
      <ul className="max-h-74 overflow-y-auto" onKeyDown={onChoiceKeys}>
        {[...rows.values()].map(row => (
          <Row key={row.orderId} row={row} />
        ))}
      </ul>
      <div className="grid justify-items-start gap-2 px-4 py-2.5 empty:hidden">
        {first.answer && rows.size === 0 && <p className="text-ink-soft">{text.noOrders}</p>}
        <FailureCallout state={first.answer ? more.state : first.state} />
        {next !== undefined && (
          <Button size="small" busy={more.busy} onClick={() => void more.run()}>
            {ordersText.more}
          </Button>
        )}
      </div>
    </Card>
  )
}

function Row({ row }: { row: OrderRow }) {
  const timeZone = useTimeZone()
  const { orderId, number, status, madeAt, events, totalMinor, currency } = row
  const what = events.flatMap(({ eventName, eventStart, tickets, ofSeasons = 0 }) =>
    tickets > ofSeasons
      ? text.bought(tickets - ofSeasons, named(eventName), dayAndYear(eventStart, timeZone))
      : [],
  )
  const seasons = (row.seasons ?? []).map(({ name, count }) => `${count} × ${named(name)}`)
  // Long lines are truncated, so show a donation before the dates.
  const isGiftFirst = row.donatedMinor !== undefined
  const backMinor = paidBackMinor(row)
  return (
    <li className="border-line not-last:border-b">
      <Link
        href={orderPath(orderId)}
        data-choice
        className="-outline-offset-2 flex items-center gap-3 px-4 py-1.5 hover:bg-hover/60"
      >
        <span className="min-w-0 grow">
          <span className="block truncate text-label">
            {[...seasons, ...(isGiftFirst ? [...extrasOf(row), ...what] : [...what, ...extrasOf(row)])].join(
              ' · ',
            )}
          </span>
          <span className="block text-ink-faint text-meta">{`${number} · ${dayAndYear(madeAt, timeZone)}`}</span>
        </span>
        <StatusTag
          status={status}
          invoiced={row.isInvoiced}
          refunded={refundedOf(row)}
          dueBack={row.dueBackMinor > 0}
          isCancelled={isCancelledByFile(row)}
        />
        <span className="min-w-16 shrink-0 text-right text-label">
          <Money minor={totalMinor} currency={currency} />
          {backMinor > 0 && (
            <span className="block text-ink-faint text-meta">{ordersText.returned(backMinor, currency)}</span>
          )}
        </span>
      </Link>
    </li>
  )
}
