import type { ReactNode } from 'react'
import { comingIn } from '#shared/audience/coming'
import type { CustomerOrder } from '#shared/audience/contract'
import { classes } from '../../../ui/classes'
import { QrCode } from '../../../ui/qr-code'
import { keptCodes } from '../state/kept-codes'
import { useWelcome } from '../state/visit'
import { momentOf, money, text } from '../words'
import { cardLook } from './controls'
import { Performance } from './performance'

/** A short description of the order's status. */
function statusOf({ status, reservedUntil, hasRunOut, performances, lines, dueBack }: CustomerOrder): string {
  const say = text.order
  if (performances.length === 0) return say.states[status]
  if (performances.every(({ state }) => state === 'cancelled')) return text.whyNot.cancelled
  if (status === 'reserved' && reservedUntil) return say.until(momentOf(reservedUntil))
  if (status === 'released' && hasRunOut) return say.ranOut
  if ((status === 'sold' || status === 'void') && lines.length === 0)
    return dueBack.length > 0 ? say.returned : say.states.void
  return say.states[status]
}

interface OrderCardProps {
  order: CustomerOrder
  /** The customer will continue at the counter, where staff need the order's number rather than its code. */
  isForCounter?: boolean
  children?: ReactNode
}

/** Shows an order's status, and either its tickets for the door or its collection code. */
export function OrderCard({ order, isForCounter = false, children }: OrderCardProps) {
  const { number, code, performances, lines, totalMinor, dueBack, currency } = order
  const { depositMinor = 0, givenBackMinor, otherDateMinor = 0, newGiftMinor = 0 } = order
  const sums = [
    [text.order.deposit, depositMinor],
    [text.order.stillToPay, depositMinor > 0 ? totalMinor - depositMinor : 0],
    [text.order.givenBack, givenBackMinor],
    [text.order.donated, order.donatedMinor ?? 0],
    [text.order.otherDate, otherDateMinor],
  ] as const
  const isOpen = comingIn(order).length > 0
  const showsCode = isForCounter || (isOpen && !lines.every(line => line.doorCode))
  const { at, sendsMail } = useWelcome()
  return (
    <article aria-label={text.order.title(number)} className={classes(cardLook, 'grid gap-3 p-4 text-left')}>
      <p className="flex flex-wrap justify-between gap-x-3">
        <strong className={classes('text-tender', isOpen && 'text-accent')}>{statusOf(order)}</strong>
        {!isForCounter && <span className="text-ink-soft">{text.order.title(number)}</span>}
      </p>
      {dueBack.map(({ way, amountMinor }) => (
        <p key={way} className="rounded-control bg-warn-soft p-3">
          <strong className="block text-tender">{text.order.due(money(amountMinor, currency))}</strong>{' '}
          {text.order.dueBy[way]}
        </p>
      ))}
      {showsCode && (
        <div className="grid justify-items-center gap-1 rounded-control bg-accent-soft p-3">
          {at === 'network' && <QrCode code={code} />}
          <p className="text-center">
            {isForCounter ? text.collect.number : text.order.code}{' '}
            <strong className="block select-text font-mono text-title">{isForCounter ? number : code}</strong>
          </p>
        </div>
      )}
      {isOpen && !sendsMail && keptCodes().includes(code) && (
        <p className="rounded-control bg-warn-soft p-3">{text.order.noMail}</p>
      )}
      {performances.map(performance => (
        <Performance key={performance.eventId} order={order} performance={performance} />
      ))}
      <p className="flex justify-between border-line border-t pt-2 text-tender">
        {text.basket.total} <span className="figures">{money(totalMinor, currency)}</span>
      </p>
      {sums.map(
        ([name, minor]) =>
          minor > 0 && (
            <p key={name} className="-mt-2 flex justify-between gap-3">
              {name} <span className="figures">{money(minor, currency)}</span>
            </p>
          ),
      )}
      {newGiftMinor > 0 && <p>{text.order.newGift(money(newGiftMinor, currency))}</p>}
      {isOpen && !showsCode && (
        <p className="text-ink-soft text-meta">
          {text.order.code}: <span className="select-text font-mono">{code}</span>
        </p>
      )}
      {children}
    </article>
  )
}
