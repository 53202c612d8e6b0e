import {
  Ban,
  CircleCheck,
  CircleHelp,
  Clock,
  CornerUpLeft,
  CreditCard,
  FileText,
  TriangleAlert,
} from 'lucide-react'
import type { ReactNode } from 'react'
import { keptGoods, leftAsDonationMinor } from '#shared/codes/goods'
import { tillElsewhere } from '#shared/orders/elsewhere'
import type { OrderRow } from '#shared/orders/find-orders'
import type { Order } from '#shared/orders/order'
import { dueBackMinor, keptLines, refundedMinor } from '#shared/orders/order-rules'
import { Tag, type Tone } from './chip'
import { stateWords } from './text'
import { ordersText } from './text/later'

type OrderStatus = Order['status']

const looks: Record<OrderStatus, { tone: Tone; icon: ReactNode }> = {
  sold: { tone: 'ok', icon: <CircleCheck size={12} aria-hidden /> },
  reserved: { tone: 'accent', icon: <Clock size={12} aria-hidden /> },
  paying: { tone: 'warn', icon: <CreditCard size={12} aria-hidden /> },
  released: { tone: 'neutral', icon: <CornerUpLeft size={12} aria-hidden /> },
  other: { tone: 'neutral', icon: <CircleHelp size={12} aria-hidden /> },
  void: { tone: 'neutral', icon: <Ban size={12} aria-hidden /> },
}

type Refunded = 'partly' | 'all' | 'returned' | 'partly-returned' | 'tickets' | undefined

type Returns = Pick<
  OrderRow,
  'returnedMinor' | 'dueBackMinor' | 'keptTickets' | 'keptGoods' | 'leftAsDonationMinor'
> & { events: readonly unknown[] }

/**
 * How much of a sale has been refunded. The result is `returned` if the refund is still due or the customer donated it,
 * and `tickets` if only goods remain.
 */
export function refundedOf(row: Returns): Refunded {
  const isDonated = row.returnedMinor > 0 && paidBackMinor(row) === 0
  if (row.keptTickets + (row.keptGoods ?? 0) === 0)
    return row.dueBackMinor > 0 || isDonated ? 'returned' : 'all'
  if (row.keptTickets === 0 && row.events.length > 0) return 'tickets'
  if (row.returnedMinor === 0) return undefined
  return isDonated ? 'partly-returned' : 'partly'
}

/** The amount refunded to the customer, excluding anything they left as a donation. */
export const paidBackMinor = ({ returnedMinor, leftAsDonationMinor = 0 }: Returns): number =>
  Math.max(0, returnedMinor - leftAsDonationMinor)

export const refundedIn = (order: Order): Refunded =>
  refundedOf({
    returnedMinor: refundedMinor(order),
    dueBackMinor: dueBackMinor(order),
    keptTickets: keptLines(order).length,
    events: order.lines,
    keptGoods: keptGoods(order).length,
    leftAsDonationMinor: leftAsDonationMinor(order),
  })

export const statusWords = (status: OrderStatus, refunded: Refunded): string =>
  status === 'sold' && refunded
    ? {
        all: ordersText.refunded,
        partly: ordersText.partly,
        returned: ordersText.gone.refunded,
        'partly-returned': ordersText.partlyReturned,
        tickets: ordersText.ticketsReturned,
      }[refunded]
    : stateWords[status]

/** Whether an import file has cancelled all the tickets of an imported order. */
export const isCancelledByFile = ({
  terminalId,
  status,
  events,
}: Pick<OrderRow, 'terminalId' | 'status'> & { events: unknown[] }) =>
  terminalId === tillElsewhere && status === 'released' && events.length === 0

/** Shows an order's status as text and a shape. The colour only reinforces them. */
export function StatusTag(props: {
  status: OrderStatus
  invoiced: boolean
  /** Whether part or all of the money was refunded. */
  refunded?: Refunded
  dueBack?: boolean
  /** The order was imported, and an import file has cancelled all its tickets. */
  isCancelled?: boolean
}) {
  const { status, invoiced, refunded, dueBack = false } = props
  const { tone, icon } = looks[status]
  const words = props.isCancelled
    ? ordersText.cancelledByFile
    : status === 'reserved' && invoiced
      ? ordersText.invoiced
      : statusWords(status, refunded)
  return (
    <span className="inline-flex flex-wrap gap-1">
      <Tag tone={status === 'sold' && refunded ? 'neutral' : tone}>
        {status === 'reserved' && invoiced ? (
          <FileText size={12} aria-hidden />
        ) : status === 'sold' && refunded ? (
          <CornerUpLeft size={12} aria-hidden />
        ) : (
          icon
        )}
        {words}
      </Tag>
      {dueBack && (
        <Tag tone="warn">
          <TriangleAlert size={12} aria-hidden />
          {ordersText.dueBack}
        </Tag>
      )}
    </span>
  )
}
