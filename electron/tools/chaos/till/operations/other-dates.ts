import { newId } from '#shared/base/ids'
import { lossesAt } from '#shared/cancelling/called-off'
import { forOldDate } from '#shared/cancelling/postponed'
import type { Order } from '#shared/orders/order'
import { placeOf } from '../../../../services/selling'
import { venue } from '../../venue'
import type { ChaosWindow } from '../window'
import type { ChaosOperation } from './operation'
import { sellAtOnce } from './sales'
import { change } from './steps'

const { eventId } = venue.postponed
const dayMs = 86_400_000

const eventAt = ({ terminal }: ChaosWindow, id: string) =>
  terminal.replica.state.inventories.get(id)?.event?.value

function oldTickets(window: ChaosWindow, order: Order) {
  const event = eventAt(window, eventId)
  return event && order.status === 'sold' ? forOldDate(order, event) : []
}
const withOldTickets = (window: ChaosWindow) =>
  window.sold.filter(({ order }) => oldTickets(window, order).length > 0)

/** Includes orders that have already been rebooked, because a customer may ask again. */
function losses(window: ChaosWindow) {
  const event = eventAt(window, eventId)
  return window.sold.flatMap(({ order }) =>
    (event ? lossesAt(order, event) : []).map(loss => ({ orderId: order.orderId, lostIn: loss.operationId })),
  )
}

/** One performance is postponed repeatedly, and its customers rebook for the matinee. */
export const otherDateOperations = [
  {
    name: 'sell for an uncertain date',
    writes: ['selling.sellAtOnce'],
    weight: 2,
    run(window) {
      const ticketType = window.random.pick([venue.floor.ticketType, venue.freeTicketType])
      return sellAtOnce(window, [{ pick: 'any', eventId, count: 2, ticketType, priceType: 'adult' }])
    },
  },
  {
    name: 'postpone',
    writes: ['cancelling.postpone'],
    weight: 1,
    async run(window) {
      const { cancelling, seller } = window.terminal
      const seenStart = eventAt(window, eventId)?.start
      if (!seenStart) return
      const start = new Date(Date.parse(seenStart) + dayMs).toISOString()
      await window.recorder.attempt('postpone', { does: 'nothing-checked' }, () =>
        cancelling.postpone(seller, { eventId, seenStart, start }),
      )
    },
  },
  {
    name: 'give up the old date',
    writes: ['cancelling.giveUp', 'api.giveUpTickets'],
    weight: 4,
    can: window => withOldTickets(window).length > 0,
    async run(window) {
      const { cancelling, seller } = window.terminal
      const { order } = window.random.pick(withOldTickets(window))
      const places = oldTickets(window, order).map(placeOf)
      await change(window, 'give up the old date', order.orderId, step =>
        cancelling.giveUp(seller, { ...step, eventId, places }),
      )
    },
  },
  {
    name: 'take another date',
    writes: ['cancelling.rebook'],
    weight: 3,
    can: window => losses(window).length > 0,
    async run(window) {
      const { terminal, recorder, random } = window
      const asked = { ...random.pick(losses(window)), eventId, toEventId: venue.second.eventId }
      const rebook = () =>
        recorder.attempt(
          'take another date',
          { does: 'rebook', lostIn: asked.lostIn },
          () => terminal.cancelling.rebook(terminal.seller, { ...asked, code: newId() }),
          ({ orderId }) => orderId,
        )
      // Two members of a party may ask at the same time.
      await Promise.all(Array.from({ length: 1 + random.below(2) }, rebook))
    },
  },
] satisfies ChaosOperation[]
