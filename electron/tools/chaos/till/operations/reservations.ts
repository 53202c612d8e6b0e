import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { placeOf } from '../../../../services/selling'
import { aBasket, hasBasket } from '../window'
import { letGo } from './baskets'
import type { ChaosOperation } from './operation'
import { aReservation, hasReserved } from './orders'
import { inSomeSeconds, noteSale, order } from './sales'
import { change, someTickets, stepOn } from './steps'

const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
const isInvoiced = ({ status, invoice }: Order) => status === 'reserved' && invoice

/** Operations on invoices, and changes to reservations. */
export const reservationOperations = [
  {
    name: 'invoice',
    writes: ['selling.invoice', 'ownEvents.sell'],
    weight: 0.7,
    can: hasBasket,
    run(window) {
      const dueAt = inSomeSeconds(window)
      return order(window, aBasket(window), 'invoice', (seller, from) =>
        window.terminal.selling.invoice(seller, { ...from, to, dueAt }),
      )
    },
  },
  {
    ...stepOn('cancel an invoice', isInvoiced, ({ terminal }, _, step) =>
      terminal.selling.cancelInvoice(terminal.seller, { ...step, reason: 'Never paid' }),
    ),
    writes: ['orders.cancelInvoice'],
    weight: 0.3,
  },
  {
    name: 'change a reservation',
    writes: ['orders.changeReservation'],
    weight: 1,
    can: window => hasReserved(window) && hasBasket(window),
    async run(window) {
      const { selling, seller } = window.terminal
      const reserved = await aReservation(window)
      if (!reserved) return
      const basket = window.random.pick([aBasket(window), undefined])
      const changed = { without: someTickets(window, reserved, 2).map(placeOf), basketId: basket?.basketId }
      await change(window, 'change a reservation', reserved.orderId, step =>
        selling.changeReservation(seller, { ...step, ...changed }),
      )
      if (basket) await letGo(window, basket)
    },
  },
  {
    name: 'split a reservation',
    writes: ['orders.splitReservation'],
    weight: 1,
    can: hasReserved,
    async run(window) {
      const { terminal, recorder } = window
      const reserved = await aReservation(window)
      if (!reserved) return
      const orderId = newId()
      const places = someTickets(window, reserved, 1).map(placeOf)
      const input = { orderId: reserved.orderId, newOrderId: orderId, places }
      const split = async () => {
        const told = await recorder.attempt(
          'split a reservation',
          { does: 'make-order', orderId },
          async () => ({
            order: await terminal.selling.splitReservation(terminal.seller, input),
          }),
        )
        noteSale(window, orderId, told, split)
      }
      await split()
    },
  },
] satisfies ChaosOperation[]
