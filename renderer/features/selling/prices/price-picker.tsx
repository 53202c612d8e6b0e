import { lazy, Suspense } from 'react'
import type { TicketLine } from '#shared/orders/order'
import { useHouse } from '../../../stores/house'
import { useTill } from '../../../till/page-till'
import { named } from '../../../ui/text'
import { PriceName, priceLook } from './price-name'

/** Loads with the first seats. Until then, the price's name is the placeholder. */
const PriceMenu = lazy(async () => ({ default: (await import('./price-menu')).PriceMenu }))

/** Shows and changes the price type of a seat in the basket. Read-only if the seat's event is not on the screen. */
export function PricePicker({ seat, disabled }: { seat: TicketLine; disabled: boolean }) {
  const { prices, currency } = usePrices(seat)
  const isOpen = useTill(state => state.sale.step === 'open')
  if (prices.length < 2 || !isOpen)
    return <span className="text-ink-soft text-meta">{named(seat.priceName)}</span>
  return (
    <Suspense
      fallback={
        <span className={priceLook}>
          <PriceName name={named(seat.priceName)} />
        </span>
      }
    >
      <PriceMenu {...{ seat, prices, currency, disabled }} />
    </Suspense>
  )
}

function usePrices({ eventId, ticketType }: TicketLine) {
  const house = useHouse(state =>
    state.status === 'shown' && state.eventId === eventId ? state.house : undefined,
  )
  const prices = house?.ticketTypes.find(({ type }) => type === ticketType)?.prices ?? []
  return { prices, currency: house?.event.currency ?? '' }
}
