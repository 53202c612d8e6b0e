import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { Order } from '#shared/orders/order'
import type { ReportName } from '#shared/reports/reports'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { withCopyNow } from '../../data/warehouse/read-now'
import { readReport } from '../../data/warehouse/reports/read'
import { drawersWhen, startDrawerVenue } from './drawer-venue'
import { quietLog } from './log'
import { newSale, standing } from './terminal'
import { smallVenue } from './venue'

/* Sales at the small venue, where a standing place costs 15.00. The recital is on day 2 and its encore on day 5. */

const { eventId, floor } = smallVenue
export const step = () => ({ operationId: newId() })
export const on = ({ orderId }: Order) => ({ ...step(), orderId })
export const placesOf = ({ lines }: Order, count = 1) =>
  lines.slice(0, count).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
export const card = (amountMinor: number) => [{ method: 'card' as const, amountMinor }]

type ReportReader = (name: ReportName, day: number) => ReturnType<typeof readReport>
type BooksVenue = Awaited<ReturnType<typeof startDrawerVenue>> & {
  page: TerminalClient
  days: string[]
  schedule(id: string, day: number): Promise<unknown>
  books<T>(work: (read: ReportReader) => Promise<T>): Promise<T>
  /** For each of these days, the amount posted to each account, with its tax rate if any. */
  booked(...days: number[]): Promise<Record<string, number>[]>
  /** The liabilities on each of these days: tickets, gift cards, deposits and refunds due. */
  owed(...days: number[]): Promise<unknown[][]>
  basket(count: number, id?: string): Promise<ReturnType<typeof newSale>>
}

export async function openBooks({ needsShifts = false } = {}): Promise<BooksVenue> {
  const venue = await startDrawerVenue()
  const { keys } = venue
  const [event, area, type] = await Promise.all([
    keys.get(keyspace.event.key(eventId)),
    keys.get(keyspace.area.key(eventId, floor.areaId)),
    keys.get(keyspace.ticketType.key(eventId, floor.ticketType)),
  ])
  if (!event || !area || !type) throw new Error('The small house is not there')
  const schedule = (id: string, day: number) => {
    const own = { eventId: id, name: id, slug: id, start: `${venue.day(day)}T19:00:00.000Z` }
    const success = [
      put(keyspace.event.key(id), keyspace.event.encode({ ...keyspace.event.read(event), ...own })),
      put(
        keyspace.area.key(id, floor.areaId),
        keyspace.area.encode({ ...keyspace.area.read(area), eventId: id }),
      ),
      put(
        keyspace.ticketType.key(id, floor.ticketType),
        keyspace.ticketType.encode({ ...keyspace.ticketType.read(type), eventId: id }),
      ),
    ]
    return keys.txn({ compare: [], success })
  }
  await schedule(eventId, 2)
  await schedule('encore', 5)
  const days = Array.from({ length: 10 }, (_, n) => venue.day(n))
  const { manager: page } = await venue.start()
  await page.settings.raiseFormatVersion({})
  const { rules } = await drawersWhen(page, () => true)
  await page.drawers.setRules({ seen: rules, wanted: { ...rules, isRequired: needsShifts } })
  await drawersWhen(page, now => now.rules.isRequired === needsShifts)

  /** Reads a reporting copy built from scratch, as it would be for a venue that has just updated. */
  const books = <T>(work: (read: ReportReader) => Promise<T>) =>
    withCopyNow(keys, quietLog, ({ store }) =>
      work((name, n) =>
        readReport(store, name, { from: days[n] ?? '', until: days[n] ?? '', currency: 'EUR' }),
      ),
    )
  return {
    ...venue,
    page,
    days,
    schedule,
    books,
    booked: (...wanted: number[]) =>
      books(read =>
        Promise.all(
          wanted.map(async day => {
            const sums: Record<string, number> = {}
            for (const [, account, rate, minor] of await read('bookings', day)) {
              const name = rate ? `${account} ${rate}` : String(account)
              sums[name] = (sums[name] ?? 0) + Number(minor)
            }
            return sums
          }),
        ),
      ),
    owed: (...wanted: number[]) =>
      books(read =>
        Promise.all(wanted.map(async day => (await read('owed', day)).map(([, minor]) => minor))),
      ),
    async basket(count: number, id = eventId) {
      const sale = newSale()
      await page.selling.hold({
        ...sale,
        wanted: standing(count).map(request => ({ ...request, eventId: id })),
      })
      return sale
    },
  }
}
