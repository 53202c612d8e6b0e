import { X } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { Link, Redirect } from 'wouter'
import type { SeatOrder } from '#shared/orders/seat-order'
import type { PlaceId } from '../../../sale/rules/places'
import { standingOf } from '../../../seat-map/occupancy/board'
import { isInOrder, isSomeoneElses, look } from '../../../seat-map/occupancy/looks'
import { useBoard } from '../../../seat-map/occupancy/use-board'
import { parkedWith, useAside } from '../../../stores/aside'
import { timeZoneNow } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button, IconButton } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { floatingLook } from '../../../ui/floating-look'
import { isModifier } from '../../../ui/heard-keys'
import { useAsOrderOrigin } from '../../../ui/order-origin'
import { orderPath, tonightPath } from '../../../ui/paths'
import { appText, counterText, formatMoney, named } from '../../../ui/text'
import { customersText, laterText, ordersText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { showParked } from '../basket/aside-finder'
import type { ShownSeats } from './current-map'

const text = laterText.seatCardText

interface SeatCardProps extends ShownSeats {
  index: number
  place: PlaceId
  /** Adds the seat to the basket, which releases its expired reservation. */
  onTake(): void
  onClose(): void
}

/**
 * Says who has a seat. The card never takes the focus, and closes as soon as the cashier carries on selling or the seat
 * becomes available.
 */
export function SeatCard({ board, describe, index, place, onTake, onClose }: SeatCardProps) {
  const standing = useBoard(board, () => standingOf(board, index))
  const seatLook = board.looks[index]
  const { title, state, isLocked } = describe(index)
  const parked = useAside(() => parkedWith(place))
  const isTaken = isSomeoneElses(seatLook) || parked !== undefined
  const carryOn = () => {
    onClose()
    if (parked) showParked(parked.basketId)
  }
  // Enter answers the notice about a hold. Otherwise it must not complete a sale that lacks this seat.
  const root = useOwnKeys(
    { Escape: onClose, Enter: parked || seatLook === look.other ? carryOn : undefined },
    true,
  )
  useEffect(() => {
    if (!isTaken) onClose()
    const closeIfElsewhere = (event: Event) => {
      const isOwnKey = event instanceof KeyboardEvent && (isModifier(event) || event.key === 'Tab')
      if (!isOwnKey && !root.current?.contains(event.target as Node)) onClose()
    }
    const listening = new AbortController()
    for (const type of ['keydown', 'pointerdown'])
      window.addEventListener(type, closeIfElsewhere, { capture: true, signal: listening.signal })
    return () => listening.abort()
  }, [isTaken, root, onClose])
  return (
    <section ref={root} aria-label={title} className={classes(floatingLook, 'grid w-68 gap-2 p-3 text-meta')}>
      <header className="pr-6">
        <h2 className="font-semibold">{title}</h2>
        <p className="wrap-anywhere text-ink-soft">{parked ? text.parkedAt(parked.terminalId) : state}</p>
      </header>
      {parked && (
        <>
          <p className="wrap-anywhere text-panel">
            <bdi>{parked.customerName}</bdi>
          </p>
          <Button size="small" kind="primary" keys={counterText.keys.enter} onClick={carryOn}>
            {text.showParked}
          </Button>
        </>
      )}
      {isInOrder(seatLook) && (
        <OrderOfSeat key={standing} place={place}>
          {seatLook === look.overdue && (
            <Button size="small" onClick={onTake}>
              {text.takeExpired}
            </Button>
          )}
        </OrderOfSeat>
      )}
      {seatLook === look.blocked && !isLocked && (
        <Link href={tonightPath(place.eventId, 'holds')} className="text-accent hover:underline">
          {text.showHolds}
        </Link>
      )}
      <IconButton label={text.close} size="small" className="absolute top-1.5 right-1.5" onClick={onClose}>
        <X size={16} aria-hidden />
      </IconButton>
    </section>
  )
}

/** The seat's order, with a button that opens it. `children` are further buttons. */
function OrderOfSeat({ place, children }: { place: PlaceId; children: ReactNode }) {
  const { state, answer } = useRead(() => terminal.orders.ofSeat(place))
  // Enter can be pressed before the order has loaded.
  const [isOpening, setOpening] = useState(false)
  useOwnKeys({ Enter: () => setOpening(true) })
  useAsOrderOrigin(appText.screens.counter)
  const order = answer?.order
  if (order && isOpening) return <Redirect to={orderPath(order.orderId)} />
  return (
    <>
      <div role="status" className="min-h-10 select-text">
        <FailureCallout state={state} />
        {order ? <OrderFacts order={order} /> : answer && text.noOrder}
      </div>
      {order && (
        <Button size="small" kind="primary" keys={counterText.keys.enter} onClick={() => setOpening(true)}>
          {text.openOrder}
        </Button>
      )}
      {children}
    </>
  )
}

function OrderFacts({ order }: { order: SeatOrder }) {
  const { buyer, customerName, isErased, toPayMinor, expiresAt } = order
  const terms = order.isInvoiced
    ? text.invoiced
    : expiresAt
      ? ordersText.reservedUntil(dayAndTime(expiresAt, venueNow(), timeZoneNow()))
      : ordersText.deposit.stays
  return (
    <>
      <p className="wrap-anywhere text-panel">
        <bdi>{buyer?.name ?? customerName ?? (isErased ? customersText.erased : text.walkUp)}</bdi>
      </p>
      <p className="text-ink-soft">
        {order.number} · {named(order.priceName)}
      </p>
      {toPayMinor !== undefined && (
        <p>
          <strong className="font-semibold">{text.toPay(formatMoney(toPayMinor, order.currency))}</strong> ·{' '}
          {terms}
        </p>
      )}
    </>
  )
}
