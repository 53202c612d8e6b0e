import { CircleAlert, CircleCheck, Clock, Download } from 'lucide-react'
import { useEffect } from 'react'
import { useLocation } from 'wouter'
import { comingIn } from '#shared/audience/coming'
import type { ShopOutput } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { kept } from '../../audience/basket/requests'
import { forgetExtrasOf } from '../checkout/draft'
import { Amount, Button, buttonLook, cardLook, Notice, Title } from '../parts/controls'
import { Message, Pending, ToProgramme } from '../parts/pending'
import { Problem } from '../parts/problem'
import { isPassing, shop } from '../state/client'
import { useCall } from '../state/use-call'
import { useLoaded } from '../state/use-loaded'
import { choose, refreshVisit, useVisit } from '../state/visit'
import { money, text, timeOf, words } from '../words'
import { download } from './download'
import { OrderedPerformance } from './ordered-performance'

type Order = ShopOutput<'order'>

const refreshInMs = ({ payment }: Order) => ({ confirming: 2_000, unpaid: 20_000 })[payment as string]

function statusOf(order: Order) {
  const { payment, performances, lines, reservedUntil, isEmailed } = order
  const say = text.order
  if (payment === 'confirming') return { ...say.confirming, Icon: Clock }
  if (payment === 'unpaid') return { ...say.unpaid(timeOf(reservedUntil ?? order.at)), Icon: Clock }
  if (payment === 'not-paid' && order.status === 'reserved') return { ...say.atBoxOffice, Icon: CircleAlert }
  if (payment === 'not-paid' && order.status !== 'void') return { ...say.notPaid, Icon: CircleAlert }
  if (performances.every(({ state }) => state === 'cancelled')) return { ...say.cancelled, Icon: CircleAlert }
  if (lines.length === 0 || order.status === 'void') return { ...say.refunded, Icon: CircleAlert }
  return { ...(comingIn(order).length > 0 ? say.paid(isEmailed) : say.over), Icon: CircleCheck }
}

async function downloadTickets(token: string): Promise<void> {
  const { fileName, base64 } = await shop.ticketsPdf({ token })
  download(
    Uint8Array.from(atob(base64), letter => letter.charCodeAt(0)),
    'application/pdf',
    fileName,
  )
}

export default function OrderPage({ token }: { token: string }) {
  const { value: order, failure, reload } = useLoaded(token, () => shop.order({ token }), refreshInMs)
  const call = useCall()
  const [, navigate] = useLocation()
  const payment = order?.payment
  useEffect(() => {
    if (payment === 'paid') forgetExtrasOf(token)
    if (payment) void refreshVisit()
  }, [payment, token])
  const say = text.order
  // The customer may just have paid, and must not think that they need to pay again.
  if (!order)
    return failure !== undefined && isPassing(failure) ? (
      <Message {...say.unreachable} />
    ) : (
      <Pending failure={failure} />
    )

  const { what, next, Icon } = statusOf(order)
  const { currency, payUrl } = order
  const kiosk = words.guestText
  const hasTickets = payment === 'paid' && comingIn(order).length > 0
  const canRepeat = order.status === 'released' && order.performances.every(({ state }) => state === 'coming')

  /** The form still has the customer's details and codes. */
  async function backToBasket() {
    const { status, goneLines } = await shop.release({ token })
    reload()
    const held = useVisit.getState().basket?.lines ?? []
    if (status === 'released' && (await choose(kept([...held, ...goneLines])))) navigate(shopPaths.checkout)
  }
  const row = (label: string, minor = 0) =>
    minor > 0 && <Amount label={label}>{money(minor, currency)}</Amount>
  return (
    <div className="mx-auto grid w-full max-w-150 gap-4">
      <div className="grid justify-items-center gap-2 py-2 text-center">
        <Icon aria-hidden className={`size-10 ${Icon === CircleCheck ? 'text-ok' : 'text-warn'}`} />
        <Title key={what} className="text-figure">
          {what}
        </Title>
        <p className="text-ink-soft">{next}</p>
      </div>
      <div className="flex flex-wrap gap-2 *:grow empty:hidden">
        {payUrl && (
          <>
            <a href={payUrl} className={buttonLook}>
              {say.pay}
            </a>
            <Button aria-busy={call.isBusy} onClick={() => call.run(backToBasket)}>
              {say.change}
            </Button>
            <Button
              aria-busy={call.isBusy}
              onClick={() => call.run(() => shop.release({ token }).then(reload))}
            >
              {say.release}
            </Button>
          </>
        )}
        {hasTickets && (
          <Button
            kind="primary"
            icon={Download}
            aria-busy={call.isBusy}
            onClick={() => call.run(() => downloadTickets(token))}
          >
            {say.pdf}
          </Button>
        )}
        {canRepeat && (
          <Button aria-busy={call.isBusy} onClick={() => call.run(backToBasket)}>
            {text.basket.again}
          </Button>
        )}
        {payment === 'not-paid' && <ToProgramme />}
      </div>
      <Problem failure={call.failure} />
      {order.dueBack.map(({ way, amountMinor }) => (
        <Notice
          key={way}
          tone="warn"
          what={kiosk.order.due(money(amountMinor, currency))}
          next={kiosk.order.dueBy[way]}
        />
      ))}
      {order.newGiftMinor ? <Notice what={kiosk.order.newGift(money(order.newGiftMinor, currency))} /> : null}
      {order.performances.map(performance => (
        <OrderedPerformance key={performance.eventId} order={order} performance={performance} />
      ))}
      <div className={`${cardLook} grid gap-1 p-4`}>
        <h2 className="text-ink-soft">{say.number(order.number)}</h2>
        {row(text.checkout.donation, order.donatedMinor)}
        <Amount label={kiosk.basket.total} className="text-title">
          {money(order.totalMinor, currency)}
        </Amount>
        {row(text.checkout.giftCard, order.giftMinor)}
        {payUrl && order.giftMinor > 0 && row(text.checkout.leftToPay, order.totalMinor - order.giftMinor)}
        {row(kiosk.order.givenBack, order.givenBackMinor)}
        {row(kiosk.order.otherDate, order.otherDateMinor)}
      </div>
    </div>
  )
}
