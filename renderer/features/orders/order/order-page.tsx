import { ArrowLeft, FileQuestion } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import { readableAddress } from '#shared/base/readable-address'
import { depositedMinor } from '#shared/orders/deposits'
import { originOf } from '#shared/orders/elsewhere'
import type { OrderView } from '#shared/orders/find-orders'
import { dueBackMinor, keptLines, madeAt, nameOn } from '#shared/orders/order-rules'
import { shopSeller } from '#shared/shop/seller'
import { Slot } from '../../../declared/slot'
import { followFeed } from '../../../stores/follow-feed'
import { useOrderMail } from '../../../stores/mail'
import { useIsLocked } from '../../../stores/missing'
import { feedRefused } from '../../../stores/session'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { dayAndTime, dayName, shortDay } from '../../../ui/dates'
import { Money } from '../../../ui/money'
import { KeysWait } from '../../../ui/next-screen'
import { orderOrigin } from '../../../ui/order-origin'
import { personPath } from '../../../ui/paths'
import { useOpenedScans } from '../../../ui/scanner/opened'
import { isCancelledByFile, refundedIn, StatusTag } from '../../../ui/status-tag'
import { customersText, laterText, ordersText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { OrderPayments } from '../../payments/order-payments'
import { ActsPanel } from '../acts/acts-panel'
import { DocumentsCard } from '../documents/documents-card'
import { MailCallout, MailCard } from '../documents/mail-card'
import { Empty } from '../find/find-page'
import { GivenUp, MayLackSteps, MissingOrder, MissingSteps, useGivenUp } from '../find/missing-order'
import { SearchBar } from '../find/search-bar'
import {
  CalledOffCallouts,
  ChangedElsewhere,
  OverCallout,
  PaperCallout,
  StripeCallouts,
  UsedCallout,
} from './callouts'
import { GoodsCard } from './goods-card'
import { InteracCallout } from './interac-callout'
import { MoneyCard } from './money-card'
import { TicketsCard } from './tickets-card'
import { Timeline } from './timeline'
import { useChoice } from './use-choice'

const minuteMs = 60_000

/** The page for one order: its items, payments, history and available actions. `code` is the code of a scanned ticket. */
export function OrderPage({ orderId, code }: { orderId: string; code: string | undefined }) {
  const isLocked = useIsLocked('order', orderId)
  const isGivenUp = useGivenUp(orderId).length > 0
  const state = useOrder(orderId, isLocked)
  const back = orderOrigin() ?? { path: '/orders', name: ordersText.back }
  return (
    <div className="flex h-full min-h-0 flex-col">
      <header className="flex h-15 shrink-0 items-center gap-4 border-line border-b bg-surface px-[max(--spacing(4),50%_-_--spacing(136))]">
        <Link
          href={back.path}
          className="flex h-8 items-center gap-1.5 rounded-control px-2 text-label text-ink-soft transition-colors hover:bg-hover hover:text-ink"
        >
          <ArrowLeft size={16} aria-hidden />
          {back.name}
        </Link>
        <SearchBar />
      </header>
      {state.is === 'loading' && <KeysWait />}
      {state.is === 'shown' && <Shown view={state.view} code={code} />}
      {state.is === 'not-found' && <h1 className="sr-only">{ordersText.title}</h1>}
      {state.is === 'not-found' && <MissingOrder orderId={orderId} />}
      {state.is === 'not-found' && !isLocked && !isGivenUp && (
        <Empty icon={<FileQuestion size={28} strokeWidth={1.5} aria-hidden />} title={ordersText.notThere}>
          {ordersText.notThereHint}
        </Empty>
      )}
    </div>
  )
}

function Shown({ view, code }: { view: OrderView; code: string | undefined }) {
  const { order } = view
  const kept = keptLines(order)
  const mail = useOrderMail(order.orderId)
  const isLocked = useIsLocked('order', order.orderId)
  const scans = useOpenedScans()
  const choice = useChoice(view, code)
  return (
    // Limit the width so that seat and price stay close together on a wide screen.
    <div className="grid min-h-0 grow grid-cols-[minmax(0,--spacing(180))_--spacing(100)] justify-center narrow:grid-cols-[minmax(0,1fr)_--spacing(90)]">
      <div className="flex min-h-0 flex-col gap-3 overflow-y-auto p-4">
        <OrderHead view={view} />
        <ChangedElsewhere view={view} />
        {isLocked ? (
          <MissingSteps orderId={order.orderId} />
        ) : (
          <PaperCallout key={`${scans} ${code}`} view={view} code={code} />
        )}
        <CalledOffCallouts view={view} />
        <StripeCallouts order={order} />
        {!isLocked && <InteracCallout order={order} />}
        <GivenUp orderId={order.orderId} />
        {!isLocked && <MayLackSteps order={order} />}
        <OverCallout over={view.over} />
        <UsedCallout used={view.used} order={order} />
        <MailCallout mail={mail} />
        {!isLocked && <OrderPayments order={order} />}
        {!isLocked &&
          ['sold', 'void'].includes(order.status) &&
          (view.buyer || nameOn(order) || order.isForCollection) && <Slot name="order" />}
        {order.note && (
          <p
            dir="auto"
            className="wrap-anywhere shrink-0 select-text rounded-control border border-accent-line bg-accent-soft px-3 py-2"
          >
            <strong className="font-semibold">{ordersText.note.name}:</strong> {order.note}
          </p>
        )}
        {order.lines.length > 0 && <TicketsCard order={order} choice={choice} />}
        <GoodsCard
          order={order}
          chosen={choice.goods}
          onChosen={choice.isSingle ? undefined : choice.setGoods}
        />
        <MoneyCard order={order} />
        {!isLocked && (
          <DocumentsCard order={order} chosen={choice.tickets.length > 0 ? choice.tickets : kept} />
        )}
        {mail && !isLocked && <MailCard order={order} mail={mail} />}
      </div>
      <aside
        aria-label={ordersText.actsTitle}
        className="flex min-h-0 flex-col overflow-y-auto border-line border-l bg-surface border-r"
      >
        <ActsPanel view={view} choice={choice} />
        <Timeline view={view} />
      </aside>
    </div>
  )
}

function OrderHead({ view: { order, buyer } }: { view: OrderView }) {
  const collector = buyer && !order.erasedAt && order.customerName !== buyer.name && order.customerName
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  const { number, status, sellerName, terminalId, invoice, reservedUntil, currency } = order
  const due = dueBackMinor(order)
  const refunded = refundedIn(order)
  return (
    <div className="flex shrink-0 items-start justify-between gap-4">
      <div className="min-w-0">
        <div className="flex flex-wrap items-center gap-2.5">
          <h1 className="select-text text-figure">{number}</h1>
          <StatusTag
            status={status}
            invoiced={invoice !== undefined}
            refunded={refunded}
            dueBack={due > 0}
            isCancelled={isCancelledByFile({ ...order, events: order.lines })}
          />
          {reservedUntil && status === 'reserved' && (
            <span className="text-ink-soft">
              {depositedMinor(order) > 0
                ? ordersText.deposit.stays
                : ordersText.reservedUntil(dayAndTime(reservedUntil, now, timeZone))}
            </span>
          )}
          {invoice && status === 'reserved' && (
            <span className="text-ink-soft">{ordersText.dueOn(shortDay(invoice.dueAt, timeZone))}</span>
          )}
        </div>
        <p className="mt-0.5 select-text text-ink-soft">
          <span dir="auto" className="font-[550] text-ink">
            {buyer && !buyer.isStaff ? (
              <Link href={personPath(buyer.username)} className="text-accent hover:underline">
                {buyer.name}
              </Link>
            ) : (
              (buyer?.name ?? nameOn(order) ?? (order.erasedAt ? customersText.erased : ordersText.noBuyer))
            )}
          </span>
          {order.guestOf !== undefined && ` · ${laterText.pickUpsText.guestOf(order.guestOf)}`}
          {order.customerPhone && ` · ${order.customerPhone}`}
          {buyer?.email && ` · ${readableAddress(buyer.email)}`}
          {buyer?.phone && ` · ${buyer.phone}`}
          {collector && ` · ${ordersText.collectedBy(collector)}`}
          {' · '}
          <time dateTime={madeAt(order)}>
            {(originOf(order).hasTime ? dayAndTime : dayName)(madeAt(order), now, timeZone)}
          </time>
          {' · '}
          {originOf(order).till && order.seller !== shopSeller
            ? ordersText.by(sellerName, terminalId)
            : sellerName}
          {order.splitFrom && ` · ${ordersText.change.splitFrom(order.splitFrom)}`}
        </p>
      </div>
      <p className="shrink-0 text-figure">
        <Money minor={order.totalMinor} currency={currency} />
      </p>
    </div>
  )
}

/** The state of the open order. It is updated when any till changes the order. */
type OrderLoadState = { is: 'loading' } | { is: 'shown'; view: OrderView } | { is: 'not-found' }

function useOrder(orderId: string, isLocked: boolean): OrderLoadState {
  const [state, setState] = useState<OrderLoadState>({ is: 'loading' })
  // biome-ignore lint/correctness/useExhaustiveDependencies: a missing order may be there once its lock is lifted
  useEffect(() => {
    const show = (view: OrderView) => setState({ is: 'shown', view })
    return followFeed({
      open: (_resume, signal) => terminal.orders.view({ orderId }, { signal }),
      onSnapshot: show,
      onChange: show,
      onRefused: refusal => {
        if (refusal.code === 'NOT_FOUND' || refusal.code === 'BAD_REQUEST') setState({ is: 'not-found' })
        else feedRefused(refusal)
      },
    })
  }, [orderId, isLocked])
  return state
}
