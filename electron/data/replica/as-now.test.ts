import { expect, it } from 'vitest'
import type { Event } from '#shared/events/event'
import type { Order, TicketLine } from '#shared/orders/order'
import { withEventsNow } from './as-now'
import { emptyState } from './state'

const [soldFor, postponedTo] = ['2022-03-04T19:00:00Z', '2027-05-06T19:00:00Z']
const line = (slot: number) =>
  ({ eventId: 'gala', areaId: 'hall', slot, eventName: 'Gala', eventStart: soldFor }) as TicketLine
const startsOf = (lines: readonly TicketLine[] = []) => lines.map(({ eventStart }) => eventStart)

it('moves only the tickets that were neither refunded nor exchanged to a new date', () => {
  const state = emptyState()
  const event = { value: { name: 'Gala', start: postponedTo } as Event, modRevision: 1 }
  state.inventories.set('gala', { event, areas: new Map(), ticketTypes: new Map() })
  const order = {
    status: 'sold',
    lines: [line(0), line(1)],
    refunds: [{ lines: [line(1)] }],
    exchanges: [{ from: [line(2)] }],
  } as unknown as Order

  const { lines, exchanges } = withEventsNow(state, order)
  expect(startsOf(lines)).toEqual([postponedTo, soldFor])
  expect(startsOf(exchanges?.[0]?.from)).toEqual([soldFor])
})
