import { cardsOf } from './requests/orders'
import {
  key,
  liveOrders,
  type ModelOrder,
  read,
  type SellingModelState,
  terminalNames,
  timedBlock,
} from './state'

type LiveOrders = ReturnType<typeof liveOrders>

/** A safety property, checked after each step. `orders` are the live orders after the step. */
interface Property {
  wrong: string
  violated(after: SellingModelState, before: SellingModelState, orders: LiveOrders): boolean
}

/** The properties, most serious first. A trace is labelled with the first property it violates. */
const properties: Property[] = [
  {
    wrong: 'double sale: two orders have the same seat',
    violated(_after, _before, orders) {
      const sold = orders.flatMap(([, order]) => order.lines)
      return new Set(sold).size < sold.length
    },
  },
  {
    wrong: 'lost sale: an order is missing one of its seats',
    violated: (state, _before, orders) => orders.some(([id, order]) => isWithoutSeat(state, id, order)),
  },
  {
    wrong: 'lost paid sale: the card was charged but the seat was released',
    violated: state => Object.keys(state.charged).some(id => isChargedInVain(state, id)),
  },
  {
    wrong: 'an order is marked as sold although one of its cards was never charged',
    violated: (state, _before, orders) =>
      orders.some(
        ([id, { status, charged }]) =>
          status === 'sold' &&
          charged !== undefined &&
          cardsOf(id).some(card => state.device[card] !== 'paid'),
      ),
  },
  {
    wrong: 'duplicate order: one purchase creates two orders',
    violated(_after, _before, orders) {
      const customers = orders.map(([id]) => id.split('#')[0])
      return new Set(customers).size < customers.length
    },
  },
  {
    wrong: 'refunds exceed the amount paid, or a refund is issued twice',
    violated: (state, _before, orders) =>
      orders.some(
        ([id, { refunded }]) =>
          (state.handedBack[id] ?? 0) > refunded.length || new Set(refunded).size < refunded.length,
      ),
  },
  {
    wrong: 'a voucher is redeemed too many times',
    violated(_after, _before, orders) {
      const uses = orders.filter(([, order]) => order.voucher && order.lines.length > 0)
      return uses.length > 1
    },
  },
  {
    wrong: 'a failed sale is reported as successful',
    violated: state =>
      someWord(state, 'made', id => {
        const order = orderOf(state, id)
        return !order || order.status === 'abandoned'
      }),
  },
  {
    wrong: 'a committed sale is reported as failed',
    violated: state =>
      someWord(state, 'not made', id => {
        const order = orderOf(state, id)
        return order !== undefined && order.status !== 'abandoned'
      }),
  },
  {
    wrong: 'a failed operation is reported as successful',
    violated: state => someWord(state, 'done', id => id !== 'cancellation' && !isInOrder(state, id)),
  },
  {
    wrong: 'a committed operation is reported as failed',
    violated: state => someWord(state, 'not done', id => isInOrder(state, id)),
  },
  {
    wrong: 'the reported seats differ from those in the order',
    violated: (after, before) =>
      terminalNames.some(name =>
        Object.entries(after.tills[name].toldSeats).some(
          ([id, seats]) =>
            before.tills[name].toldSeats[id] === undefined &&
            seats.join() !== orderOf(after, id)?.lines.join(),
        ),
      ),
  },
  {
    wrong: 'two orders have the same number',
    violated(_after, _before, orders) {
      const numbers = orders.map(([, order]) => order.number)
      return new Set(numbers).size < numbers.length
    },
  },
  {
    wrong: 'a seat is sold at an outdated price or after sales have closed',
    violated: (_after, before, orders) => soldPast(orders, before),
  },
  {
    wrong: 'a seat is held at an outdated price or after sales have closed',
    violated: (after, before) => heldPast(after, before),
  },
  {
    wrong: 'a seat is sold after the event was reported as cancelled',
    violated: (_after, before, orders) =>
      terminalNames.some(name => before.tills[name].told.cancellation === 'done') &&
      orders.some(([id]) => !orderOf(before, id)),
  },
  {
    wrong: "a seat is released before the deadline has passed on every terminal's clock",
    violated: (after, before) =>
      after.past.length < terminalNames.length &&
      Object.keys(before.keys).some(name => isTimed(before, name) && isLetGo(after, name)),
  },
  {
    wrong: 'a basket that was reported as released still holds seats',
    violated: state => someWord(state, 'let go', name => read(state, 'basket', name) !== undefined),
  },
  {
    wrong: 'a confirmed hold is lost when another terminal revokes its lease',
    violated: state => state.promiseBroken,
  },
  {
    wrong: 'an orphaned hold remains on a lease that is still in use',
    violated: state => Object.keys(state.keys).some(name => isForgotten(state, name)),
  },
]

/** Describes the violation in the step from `before` to `after`, if any. */
export function whatIsWrong(after: SellingModelState, before: SellingModelState): string | undefined {
  const orders = liveOrders(after)
  return properties.find(({ violated }) => violated(after, before, orders))?.wrong
}

const orderOf = (state: SellingModelState, id: string) => read(state, 'order', key.order(id))
const ownerOf = (state: SellingModelState, slot: number) => read(state, 'claim', key.claim(slot))?.owner

function isWithoutSeat(state: SellingModelState, id: string, order: ModelOrder): boolean {
  const isLost = order.lines.some(slot => ownerOf(state, slot) !== key.order(id))
  return isLost || order.lines.length + order.refunded.length < order.tickets
}

function isChargedInVain(state: SellingModelState, id: string): boolean {
  if (state.device[id] !== 'paid') return false
  const order = orderOf(state, id)
  if (order) return order.status === 'released'
  const { keeper, lines } = state.charged[id] ?? { keeper: '', lines: [] }
  return lines.some(slot => ownerOf(state, slot) !== keeper)
}

const someWord = (state: SellingModelState, word: string, isFalse: (id: string) => boolean) =>
  terminalNames.some(name =>
    Object.entries(state.tills[name].told).some(([id, told]) => told === word && isFalse(id)),
  )

/** `operation` has the format used in requests/orders.ts: `refund of anna by A`. */
const isInOrder = (state: SellingModelState, operation: string) =>
  orderOf(state, operation.split(' ')[2] ?? '')?.operations.includes(operation) ?? false

function soldPast(orders: LiveOrders, before: SellingModelState): boolean {
  const type = read(before, 'type', key.type)
  return orders.some(
    ([id, order]) => order.atOnce && !orderOf(before, id) && (order.price !== type?.price || type.cancelled),
  )
}

function heldPast(after: SellingModelState, before: SellingModelState): boolean {
  const type = read(before, 'type', key.type)
  return Object.entries(after.keys).some(([name, { value }]) => {
    if (value.is !== 'basket' || value.lines.length === 0) return false
    const old = read(before, 'basket', name)
    // Moving a basket does not count as a new hold.
    const isHeldNow = !old && value.lines.every(slot => !ownerOf(before, slot))
    const isGrown = old !== undefined && value.lines.length > old.lines.length
    return (isHeldNow || isGrown) && (value.price !== type?.price || type.cancelled)
  })
}

/** Whether a key expires, which is the case for timed blocks and reservations. */
function isTimed(state: SellingModelState, name: string): boolean {
  const value = state.keys[name]?.value
  return (
    (value?.is === 'claim' && value.owner === timedBlock) ||
    (value?.is === 'order' && value.status === 'reserved')
  )
}

function isLetGo(state: SellingModelState, name: string): boolean {
  const value = state.keys[name]?.value
  return !value || (value.is === 'order' && value.status === 'released')
}

function isForgotten(state: SellingModelState, name: string): boolean {
  const entry = state.keys[name]
  if (entry?.value.is !== 'basket') return false
  const tills = terminalNames.map(terminal => state.tills[terminal])
  if (tills.some(({ basket, waiting }) => waiting || (basket && key.basket(basket.id) === name))) return false
  return terminalNames.some(terminal => {
    const { lease, status } = state.tills[terminal]
    const isItsOwn = name.startsWith(key.basket(terminal))
    return isItsOwn && status === 'running' && lease !== 0 && entry.lease === lease
  })
}
