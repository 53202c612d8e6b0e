import type { TicketLine } from '#shared/orders/order'
import { put } from '../../../../cluster/etcd/txn'
import { keyspace } from '../../../../data/keyspace'
import { bestSeats, newIds } from '../window'
import type { ChaosOperation } from './operation'
import { noteSale } from './sales'

/** Manual tickets target the seats that all windows compete for, so they often cause double sales. */
export const manualTicketOperations = [
  {
    name: 'type in a blank',
    writes: ['packs.enter'],
    weight: 1,
    async run(window) {
      const { terminal, recorder } = window
      const { orderId } = newIds()
      const [seat] = bestSeats(window, 1)
      if (seat?.pick !== 'slot') return
      const key = keyspace.blank.key(seat.eventId, orderId)
      const mark = async ({ areaName, placeLabel }: TicketLine) => ({
        key,
        modRevision: 0,
        ops: [put(key, keyspace.blank.encode({ orderId, areaName, placeLabel }))],
      })
      const sale = {
        orderId,
        blank: 101,
        method: 'cash',
        clashName: 'Blank',
        wanted: () => seat,
        mark,
      } as const
      const enter = async () => {
        const told = await recorder.attempt('type in a blank', { does: 'make-order', orderId }, () =>
          terminal.selling.sellManualTicket(terminal.seller, sale),
        )
        noteSale(window, orderId, told, enter)
      }
      await enter()
    },
  },
] satisfies ChaosOperation[]
