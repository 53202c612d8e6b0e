import { newId } from '#shared/base/ids'
import { type ListedOrder, listedOrder } from '#shared/door/listed-order'
import { byName } from '../../../../services/door/comers'
import type { DoorList } from '../../../../services/door/list'
import type { ChaosWindow } from '../window'
import type { ChaosOperation } from './operation'
import { ordersFrom } from './steps'

/** Customers from the last few orders turn up at every door. A door that is offline has only older orders. */
async function crowdAt({ terminal }: ChaosWindow, list: DoorList): Promise<ListedOrder[]> {
  const newest = [...list.orders.keys()].at(-1) ?? ''
  const reading = ordersFrom(terminal, newest, 100).then(orders => {
    for (const order of orders) if (order.lines.length > 0) list.takeOrder(listedOrder(order, undefined))
  })
  if (!newest) await reading
  return [...list.orders.values()].slice(-2)
}

export const doorOperations: readonly ChaosOperation[] = [
  {
    name: 'let a guest in',
    weight: 3,
    can: ({ door }) => door !== undefined,
    async run(window) {
      const { door, random, recorder } = window
      if (!door) return
      const [guest] = random.shuffled(
        (await crowdAt(window, door.list)).flatMap(({ orderId, tickets }) =>
          tickets.map(({ eventId, ticketId }) => ({ orderId, eventId, ticketIds: [ticketId] })),
        ),
      )
      if (!guest) return
      const scanId = newId()
      const despite = random.next() < 0.3 ? 'already-in' : undefined
      const request = {
        scanId,
        eventId: guest.eventId,
        way: 'in',
        how: 'name',
        by: 'usher',
        despite,
      } as const
      await recorder.attempt(
        'let a guest in',
        { does: 'admit', scanId: `${scanId}.0` },
        () => door.decide(request, byName(door.list, guest)),
        ([verdict]) => verdict?.result,
      )
    },
  },
]
