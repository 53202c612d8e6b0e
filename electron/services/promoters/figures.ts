import { dayNumber, dayText } from '#shared/base/business-day'
import type { Event } from '#shared/events/event'
import type { OwnEvent, PromoterSales } from '#shared/promoters/contract'
import type { ReportPage } from '#shared/reports/contract'
import { columnsOf, type ReportName } from '#shared/reports/reports'
import { eventRow } from '../../data/replica'
import type { Warehouse } from '../../data/warehouse'
import type { Uses } from '../../terminal/uses'

export interface FiguresOptions extends Uses<'replica'> {
  warehouse: Pick<Warehouse, 'read' | 'state' | 'changed'>
}

export const allDays = { from: '1970-01-01', until: '9999-12-31' }

/** The rows of a report, as records keyed by column name. */
export const recordsOf = (page: ReportPage | undefined, name: ReportName) =>
  (page?.reports.find(report => report.name === name)?.rows ?? []).map(row =>
    Object.fromEntries(columnsOf(name).map(({ key, at }) => [key, row[at] ?? null])),
  )

/** The events, each with its total sales and its sales on the given business day and the day before. */
export async function withSales(
  { warehouse, replica }: FiguresOptions,
  events: readonly Event[],
  day: string,
): Promise<OwnEvent[]> {
  const periods = [allDays, ...[day, dayText(dayNumber(day) - 1)].map(one => ({ from: one, until: one }))]
  const byCurrency = new Map<string, Map<unknown, PromoterSales>[]>()
  for (const currency of new Set(events.map(event => event.currency))) {
    const questions = periods.map(period => ({
      names: ['with-comps' as const],
      filter: { ...period, currency },
    }))
    byCurrency.set(currency, (await warehouse.read(questions)).map(salesByEvent))
  }
  await replica.open(events.map(({ eventId }) => eventId))
  return events.map(({ eventId, name, start, status, currency }) => {
    const {
      capacity = 0,
      left = 0,
      access = 0,
    } = (status !== 'cancelled' && eventRow(replica.state.inventories.get(eventId))) || {}
    const [total = none, onDay = none, dayBefore = none] =
      byCurrency.get(currency)?.map(sales => sales.get(eventId)) ?? []
    return { eventId, name, start, status, currency, capacity, left, access, total, onDay, dayBefore }
  })
}

const none: PromoterSales = { tickets: 0, comps: 0, keptMinor: 0 }

const salesByEvent = (page: ReportPage) =>
  new Map<unknown, PromoterSales>(
    recordsOf(page, 'with-comps').map(({ eventId, tickets, comps, net }) => [
      eventId,
      { tickets: Number(tickets), comps: Number(comps), keptMinor: Number(net) },
    ]),
  )
