import { groupsOf } from '#shared/base/groups'
import { visitAll } from '../../platform/visit-all'
import type { Calendar } from './calendar'
import { priceNameOf, takingsOf } from './entries'
import type { FigureTable } from './figure-table'
import type { CheckedOrder } from './orders'
import { placesOf, type StoredProgramme } from './places'

/** Adds the all-production totals that the production reports must show for these orders, which share a currency. */
export async function addYield(
  figures: FigureTable,
  orders: readonly CheckedOrder[],
  programme: StoredProgramme,
  { currency, when }: { currency: string; when: Calendar },
): Promise<void> {
  const placesIn = placesOf(programme)
  const dates = new Map(
    programme.events
      .filter(event => event.currency === currency)
      .map(event => {
        const weekday = String(new Date(when({ at: event.start }).day).getUTCDay() || 7)
        const add = (zone: string, amounts: Record<string, number>) => {
          figures.add('run-dates', event.eventId, amounts)
          figures.add('run-weekdays', weekday, amounts)
          figures.add('run-zones', zone, amounts)
        }
        return [event.eventId, { event, add, ...placesIn(event) }]
      }),
  )
  for (const { event, add, offered } of dates.values())
    if (event.status !== 'cancelled' && event.status !== 'draft')
      for (const [{ zone, topMinor }, capacity] of offered)
        add(zone, { capacity, potential: capacity * topMinor })

  const byDay = groupsOf(
    orders.flatMap(({ entries }) => entries),
    entry => when(entry).day,
  )
  const soFar = new Map<string, { sold: number; sales: number }>()
  for (const day of [...byDay.keys()].sort()) {
    const begun = new Set<string>()
    await visitAll(byDay.get(day) ?? [], entry => {
      const { line, tickets: sold } = entry
      const date = dates.get(line.eventId)
      if (!date) return
      const sales = takingsOf(entry)
      const amounts = { sold, comps: line.priceMinor === 0 ? sold : 0, sales }
      date.add(date.zoneOf(line), amounts)
      figures.add('run-prices', priceNameOf(line), amounts)
      const production = date.event.productionId ?? line.eventId
      const before = soFar.get(production) ?? { sold: 0, sales: 0 }
      const total = { sold: before.sold + sold, sales: before.sales + sales }
      soFar.set(production, total)
      // Each day's row shows the running total.
      figures.add('run-pace', `${production} ${day}`, begun.has(production) ? { sold, sales } : total)
      begun.add(production)
    })
  }
  addAverages(figures)
}

/** Adds the average price, excluding complimentary tickets, to each production report's row that has a column for them. */
function addAverages(figures: FigureTable): void {
  const found = figures.all.filter(({ report, column }) => column === 'comps' && report.startsWith('run-'))
  for (const { report, row, amount: comps } of found) {
    const [sold = 0, sales = 0] = ['sold', 'sales'].map(column => figures.get(report, row, column))
    figures.add(report, row, { average: sold === comps ? 0 : Math.round(sales / (sold - comps)) })
  }
}
