import { type KeyboardEvent, type Ref, useImperativeHandle, useRef } from 'react'
import { Link } from 'wouter'
import { readableAddress } from '#shared/base/readable-address'
import { originOf } from '#shared/orders/elsewhere'
import type { OrderRow } from '#shared/orders/find-orders'
import { extrasOf } from '../../../sale/rules/goods'
import { placesInWords } from '../../../sale/rules/row-seats'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { dayAndTime, hasLongTimes } from '../../../ui/dates'
import { Money } from '../../../ui/money'
import { foundOrderPath } from '../../../ui/paths'
import { isCancelledByFile, paidBackMinor, refundedOf, StatusTag } from '../../../ui/status-tag'
import { named } from '../../../ui/text'
import { customersText, ordersText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { showMore, useFinding } from './finding'

const minuteMs = 60_000
const { columns } = ordersText

/** The list methods available to the search field. */
export interface ListHandle {
  focusFirst(): void
}

/** The search results, one order per row. The arrow keys move between rows and Enter opens an order. */
export function OrderList({ rows, ref }: { rows: readonly OrderRow[]; ref: Ref<ListHandle> }) {
  const next = useFinding(state => state.found.next)
  const busy = useFinding(state => state.busy)
  const box = useRef<HTMLElement>(null)
  const links = () => [...(box.current?.querySelectorAll<HTMLElement>('[data-row-link]') ?? [])]
  useImperativeHandle(ref, () => ({ focusFirst: () => links()[0]?.focus() }))

  function onKeyDown(event: KeyboardEvent) {
    const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    const all = links()
    const at = all.indexOf(document.activeElement as HTMLElement)
    if (by === 0 || at < 0) return
    event.preventDefault()
    const to = all[at + by]
    if (to) to.focus()
    else if (by === 1) void showMore()
  }

  return (
    <section
      ref={box}
      aria-label={ordersText.title}
      onKeyDown={onKeyDown}
      className="min-h-0 grow scroll-py-11 overflow-auto outline-offset-[-2px]"
    >
      <table className="w-full min-w-220 table-fixed border-separate border-spacing-0">
        <caption className="sr-only">{ordersText.title}</caption>
        <colgroup>
          <col className="w-30 narrow:w-27" />
          <col className={hasLongTimes ? 'w-44 narrow:w-41' : 'w-38 narrow:w-32.5'} />
          <col className="w-41 narrow:w-34" />
          <col />
          <col className="w-43 narrow:w-30" />
          <col className="w-39 narrow:hidden" />
          <col className="w-29 narrow:w-25" />
        </colgroup>
        <thead>
          <tr>
            {Object.entries(columns).map(([id, title]) => (
              <th
                key={id}
                scope="col"
                className={classes(
                  'sticky top-0 z-1 h-8 whitespace-nowrap border-line border-b bg-sunken px-4 narrow:px-2.5 font-[550] text-ink-soft text-meta',
                  id === 'total' ? 'text-right' : 'text-left',
                  id === 'seller' && 'narrow:hidden',
                )}
              >
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(row => (
            <Row key={row.orderId} row={row} />
          ))}
        </tbody>
      </table>
      {next !== undefined && (
        <div className="sticky bottom-0 flex items-center justify-center gap-3 border-line border-t bg-sunken p-1.5">
          <p className="text-ink-soft">{ordersText.hasMore(rows.length)}</p>
          <Button size="small" busy={busy} onClick={() => void showMore()}>
            {ordersText.more}
          </Button>
        </div>
      )}
    </section>
  )
}

const cell = 'border-line border-b px-4 py-1.5 align-middle narrow:px-2.5'

function Row({ row }: { row: OrderRow }) {
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  const sought = useFinding(state => state.shownFor ?? '')
  const { number, status, madeAt, sellerName, terminalId, buyer, currency } = row
  const [event, ...others] = row.events
  return (
    <tr className="relative h-12 transition-colors focus-within:bg-accent-soft hover:bg-hover/60">
      <td className={classes(cell, 'whitespace-nowrap')}>
        <Link
          href={foundOrderPath(row, sought)}
          data-row-link
          className="font-[550] text-ink outline-none after:absolute after:inset-0 focus-visible:after:rounded-key focus-visible:after:outline-2 focus-visible:after:outline-accent-fill focus-visible:after:-outline-offset-2"
        >
          {number}
        </Link>
      </td>
      <td className={classes(cell, 'whitespace-nowrap text-ink-soft')}>
        <time dateTime={madeAt}>{dayAndTime(madeAt, now, timeZone)}</time>
      </td>
      <td className={cell}>
        <StatusTag
          status={status}
          invoiced={row.isInvoiced}
          refunded={refundedOf(row)}
          dueBack={row.dueBackMinor > 0}
          isCancelled={isCancelledByFile(row)}
        />
      </td>
      <td className={cell}>
        {!event && extrasOf(row).join(' · ')}
        {event && (
          <>
            <span className="flex gap-1 text-label">
              <span className="truncate">
                {row.seasons?.map(({ name, count }) => `${count} × ${named(name)}`).join(' · ') ??
                  named(event.eventName)}
              </span>
              <time dateTime={event.eventStart} className="shrink-0 font-normal text-ink-faint">
                {`· ${dayAndTime(event.eventStart, now, timeZone)}`}
              </time>
            </span>
            <span className="block truncate text-ink-faint text-meta">
              {placesInShort(event)}
              {extrasOf(row).map(words => ` · ${words}`)}
              {others.length > 0 && ` · ${ordersText.moreEvents(others.length)}`}
            </span>
          </>
        )}
      </td>
      <td className={cell}>
        {buyer ? (
          <>
            <span className="block truncate" dir="auto">
              {buyer.name}
            </span>
            <span className="block truncate text-ink-faint text-meta">{readableAddress(buyer.email)}</span>
          </>
        ) : (
          <span dir="auto" className={row.customerName ? 'block truncate' : 'text-ink-faint'}>
            {row.customerName ?? (row.isErased ? customersText.erased : ordersText.noBuyer)}
          </span>
        )}
      </td>
      <td className={classes(cell, 'truncate text-ink-soft narrow:hidden')}>
        {originOf(row).till && !row.isOnline ? ordersText.soldAt(sellerName, terminalId) : sellerName}
      </td>
      <td className={classes(cell, 'text-right')}>
        <span className="block text-label">
          <Money minor={row.totalMinor} currency={currency} />
        </span>
        {row.dueBackMinor > 0 ? (
          <span className="block text-meta text-warn">{ordersText.due(row.dueBackMinor, currency)}</span>
        ) : (
          paidBackMinor(row) > 0 && (
            <span className="block text-ink-faint text-meta">
              {ordersText.returned(paidBackMinor(row), currency)}
            </span>
          )
        )}
      </td>
    </tr>
  )
}

/** Lists seats by name, and standing places by area and quantity. */
function placesInShort({ areaName, otherAreas, places, tickets }: OrderRow['events'][number]): string {
  if (otherAreas) return ordersText.standing([areaName, ...otherAreas].map(named).join(', '), tickets)
  return places.every(place => place === areaName)
    ? ordersText.standing(named(areaName), tickets)
    : `${named(areaName)} · ${placesInWords(places, tickets)}`
}
