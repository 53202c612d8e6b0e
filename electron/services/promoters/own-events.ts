import type { Input, Service } from '#shared/contract/service'
import { draft, type Settlement } from '#shared/drawers/settlement'
import type { Event } from '#shared/events/event'
import type { EventInDetail, OwnEvent } from '#shared/promoters/contract'
import type { Actor } from '../../terminal/audit-log'
import { found } from '../../terminal/edit-record'
import { venueToday } from '../../terminal/venue-day'
import { copyReached } from '../reports'
import { allDays, type FiguresOptions, recordsOf, withSales } from './figures'
import { ordersOf, type QuotaOptions, quotaOf, sellFromQuota } from './quota'
import { oneOf, requireOwnEvents } from './right'

export interface OwnEventsOptions extends FiguresOptions, QuotaOptions {
  settlements: Service<'reports', 'settlements'>
}

/** The operations available to a promoter. Every method first checks the caller's access. */
export interface OwnEvents extends Service<'ownEvents', 'sell'> {
  list(by: Actor): Promise<OwnEvent[]>
  read(by: Actor, input: Input<'ownEvents', 'read'>): Promise<EventInDetail>
}

export function createOwnEvents(options: OwnEventsOptions): OwnEvents {
  const { replica, clock, warehouse } = options
  const withToday = async (events: readonly Event[]) => {
    await copyReached(warehouse, 0)
    return withSales(options, events, venueToday(replica.state, clock))
  }

  return {
    list: async ({ username }) => withToday(await requireOwnEvents(options, username)),

    async read({ username }, { eventId }) {
      const own = await requireOwnEvents(options, username)
      const event = oneOf(own, eventId)
      const [sold] = await withToday([event])
      const filter = { ...allDays, eventId, currency: event.currency }
      const [page] = await warehouse.read([{ names: ['settlement', 'pace'], filter }])
      const { settlements } = await options.settlements.settlements({})
      return {
        event: found(sold, 'event', eventId),
        prices: recordsOf(page, 'settlement'),
        pace: recordsOf(page, 'pace').map(row => ({ days: Number(row.days), sold: Number(row.sold) })),
        settlements: settlementsOf(
          settlements,
          own.map(one => one.eventId),
          eventId,
        ),
        quota: quotaOf(replica.state, eventId),
        orders: await ordersOf(options, username, eventId),
      }
    },

    async sell(by, input) {
      const event = oneOf(await requireOwnEvents(options, by.username), input.eventId)
      return sellFromQuota(options, by, event, input)
    },
  }
}

/** The totals of the event's settlement and its supplements, unless they include another promoter's event. */
export function settlementsOf(closed: readonly Settlement[], ownIds: readonly string[], eventId: string) {
  const first = closed.find(({ lines }) => lines.some(line => line.eventId === eventId))
  if (!first?.lines.every(line => ownIds.includes(line.eventId))) return []
  return closed
    .filter(({ number }) => number === first.number)
    .map(settlement => ({ ...draft.parse(settlement), at: settlement.at }))
}
