import type { Order } from '#shared/orders/order'
import { visitAll } from '../../platform/visit-all'
import { addAccounts } from './accounts'
import { addAudience } from './audience'
import type { Calendar } from './calendar'
import type { EntryTime } from './entries'
import { type ExpectedTables, FigureTable } from './figure-table'
import { addSales } from './figures'
import { withImportsAsSteps } from './imported'
import { type CheckedOrder, withTicketEntries } from './orders'
import { addStatements } from './statements'
import type { StoredVenue } from './stored'
import { addTaxes } from './tax'
import { addYield } from './yield'

/** Calculates what the reports in one currency must show, for all time and for each of the days. */
export async function expectedFigures(
  venue: StoredVenue,
  { currency, days, when }: { currency: string; days: readonly string[]; when: Calendar },
): Promise<ExpectedTables> {
  const asStored: CheckedOrder[] = []
  const orders: CheckedOrder[] = []
  await visitAll(venue.orders, order => {
    const stored = withTicketEntries(order)
    asStored.push(stored)
    if (order.currency !== currency) return
    for (const restated of withImportsAsSteps(order))
      orders.push(restated === order ? stored : withTicketEntries(restated))
  })
  const allTime = new FigureTable()
  const tables = { allTime, days: new Map(days.map(day => [day, new FigureTable()])) }
  await addStatements(allTime, orders)
  await addSales(tables, orders, when)
  for (const figures of [allTime, ...tables.days.values()]) addRuns(figures, venue.productionIds)
  await addAudience(allTime, asStored, venue, currency)
  await addTaxes(allTime, orders)
  await addYield(allTime, orders, venue.programme, { currency, when })
  await addAccounts(tables, orders, venue, { currency, dayOf: (dated: EntryTime) => when(dated).day })
  return tables
}

/** The events for which these orders have, or once had, tickets. */
export function eventsIn(orders: readonly Order[]): string[] {
  const eventIds = new Set<string>()
  for (const { lines, exchanges = [] } of orders.flatMap(withImportsAsSteps))
    for (const some of [lines, ...exchanges.map(({ from }) => from)])
      for (const { eventId } of some) eventIds.add(eventId)
  return [...eventIds]
}

/**
 * Adds each production's totals across its dates.
 * @param productionIds keyed by event; an event without a production id counts as its own production
 */
function addRuns(figures: FigureTable, productionIds: ReadonlyMap<string, string | undefined>): void {
  const ofEvents = figures.all.filter(({ report }) => report === 'by-event' || report === 'by-ticket-type')
  for (const { report, row, column, amount } of ofEvents) {
    const [eventId = ''] = row.split(':')
    const production = productionIds.get(eventId) ?? eventId
    if (report === 'by-event') figures.add('by-production', production, { [column]: amount })
    else
      figures.add('tickets-by-production', `${production} ${row.slice(eventId.length)}`, { [column]: amount })
  }
}
