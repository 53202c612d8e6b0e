import { useShallow } from 'zustand/shallow'
import type { TicketLine } from '#shared/orders/order'
import { useTill } from '../../../sale/page-till'
import { useInventory } from '../../../stores/inventory'
import { loadedLater } from '../../../ui/loaded-later'
import { named } from '../../../ui/text'
import { PriceName, priceLook } from './price-name'

/** The menu is loaded when the first seats are added. Until then, the price's name is shown as a placeholder. */
const PriceMenu = loadedLater(
  'PriceMenu',
  () => import('./price-menu'),
  ({ seat }) => (
    <span className={priceLook}>
      <PriceName name={named(seat.priceName)} />
    </span>
  ),
)

/** Shows and changes the price type of a seat in the basket. Read-only if the seat's event is not on the screen. */
export function PricePicker({ seat, disabled }: { seat: TicketLine; disabled: boolean }) {
  const { prices = [], currency } = usePrices(seat)
  const isOpen = useTill(state => state.sale.step === 'open')
  if (prices.length < 2 || !isOpen || seat.season)
    return <span className="text-ink-soft text-meta">{named(seat.priceName)}</span>
  return <PriceMenu {...{ seat, prices, currency, disabled }} />
}

/** Selects only the prices, because the inventory changes whenever any till holds a seat. */
function usePrices({ eventId, ticketType }: TicketLine) {
  return useInventory(
    useShallow(state => {
      const inventory = state.status === 'shown' && state.eventId === eventId ? state.inventory : undefined
      const prices = inventory?.ticketTypes.find(({ type }) => type === ticketType)?.prices
      return { prices, currency: inventory?.event.currency ?? '' }
    }),
  )
}
