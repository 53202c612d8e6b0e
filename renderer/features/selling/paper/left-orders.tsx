import { useEffect } from 'react'
import { Link, useLocation } from 'wouter'
import type { LeftOrder } from '#shared/audience/staff-contract'
import { notify } from '../../../sale/page-till'
import { noticeOf } from '../../../sale/rules/notices'
import { followLeftOrders, useLeftOrders } from '../../../stores/left-orders'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { isCallFailure } from '../../../transport/failures'
import { Button } from '../../../ui/button'
import { orderPath, withForm } from '../../../ui/paths'
import { cutShortText } from '../../../ui/text'
import { openDocument } from './documents'
import { unprinted } from './print-again'

const text = cutShortText.left

/** The kiosk order that the counter's print key will print. */
export const leftToPrint = (): LeftOrder | undefined =>
  useLeftOrders.getState().orders.find(({ why }) => why === 'not-printed')

/** Reissues and prints all the tickets, so that any that did print at the kiosk become invalid. */
export async function printLeft(order = leftToPrint()): Promise<void> {
  if (!order) return
  const { orderId, places } = order
  try {
    // The fixed operation id deduplicates concurrent presses, so two cashiers cannot void each other's tickets.
    await terminal.paper.reprint({ orderId, operationId: `left.${orderId}`, places })
    const paper = usePaper.getState()
    if (paper.known && paper.printer.state === 'none') await openDocument(orderId, 'tickets')
  } catch (failure) {
    if (!isCallFailure(failure)) reportError(failure)
    notify(noticeOf({ failure, lines: [] }))
  }
}

/** Orders that a kiosk could not complete. Every till shows them until a cashier completes them. */
export function LeftOrderStrips() {
  useEffect(followLeftOrders, [])
  const { orders } = useLeftOrders()
  const [, navigate] = useLocation()
  // The print key gives priority to this till's own pending documents.
  const hasKey = usePaper(() => unprinted() === undefined)
  if (orders.length === 0) return null
  return (
    <ul aria-label={text.title} aria-live="polite" className="max-h-28 shrink-0 overflow-y-auto">
      {orders.map(order => (
        <li
          key={order.orderId}
          className="flex items-center gap-2 border-warn-line border-b bg-warn-soft py-1.5 pr-2 pl-4"
        >
          <div className="min-w-0 grow">
            <p className="text-label text-warn">{text.why[order.why]}</p>
            <Link
              href={orderPath(order.orderId)}
              className="block truncate text-ink-soft text-meta underline underline-offset-2 hover:text-ink"
            >
              {order.number} ·{' '}
              {order.why === 'card-unknown'
                ? text.at(order.servedAt)
                : cutShortText.tickets(order.places.length)}
            </Link>
          </div>
          {order.why === 'card-unknown' ? (
            <Button onClick={() => navigate(orderPath(order.orderId), withForm('settle'))}>
              {text.settle}
            </Button>
          ) : (
            <Button
              keys={hasKey && order === leftToPrint() ? 'Ctrl+P' : undefined}
              onClick={() => void printLeft(order)}
            >
              {text.print}
            </Button>
          )}
        </li>
      ))}
    </ul>
  )
}
