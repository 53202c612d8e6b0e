import { expect, it } from 'vitest'
import { detailsOf } from '#shared/events/event-details'
import { checkFigures } from '../../../checks/report-check'
import { card, on, openBooks, placesOf } from '../../../tools/testing/books-venue'
import { answerOf } from '../../../tools/testing/cli'
import { quietLog } from '../../../tools/testing/log'
import { smallVenue } from '../../../tools/testing/venue'
import { keyspace } from '../../keyspace'

const { eventId } = smallVenue

it('leaves earlier days unchanged when a performance gets a new date, even after its old date has passed', async () => {
  await using venue = await openBooks()
  const { page, days, keys } = venue
  const { selling } = await page.settings.read()
  const tax = { name: 'VAT', basisPoints: 700 }
  await page.settings.setSelling({ seen: selling, wanted: { ...selling, tax } })
  await expect.poll(async () => (await page.system.welcome()).charges.tax).toBeDefined()
  const at = (day: number) => `${days[day]}T19:00:00.000Z`
  const postpone = (from: number, to: number) =>
    page.cancelling.postpone({ eventId, seenStart: at(from), start: at(to) })
  const booksUntil = async (day: number) => {
    const flags = `--from ${days[0]} --until ${days[day]} --endpoints ${venue.endpoint} --namespace ${keys.namespace}`
    return {
      exported: (await answerOf(['bookings', '--layout', 'journal', ...flags.split(' ')])).out,
      read: await venue.books(read =>
        Promise.all(
          days
            .slice(0, day + 1)
            .flatMap((_, n) => [read('owed', n), read('journal', n), read('bookings', n)]),
        ),
      ),
    }
  }
  const leavesUnchanged = async (day: number, act: () => Promise<unknown>) => {
    const before = await booksUntil(day)
    await act()
    expect(await booksUntil(day)).toEqual(before)
  }
  const { order } = await page.selling.commit({ ...(await venue.basket(3)), payments: card(45_00) })

  venue.passDays(1)
  await leavesUnchanged(0, () => postpone(2, 3))
  venue.passDays(3)
  await page.orders.refund({
    ...on(order),
    places: placesOf(order),
    amountMinor: 15_00,
    to: { method: 'card' },
  })
  venue.passDays(1)
  await leavesUnchanged(4, async () => {
    await postpone(3, 9)
    await postpone(9, 6)
  })
  venue.passDays(2)
  await leavesUnchanged(6, async () => {
    const kv = await keys.get(keyspace.event.key(eventId))
    const seen = kv && detailsOf(keyspace.event.read(kv))
    if (seen) await page.events.edit({ eventId, seen, wanted: { ...seen, start: at(8) } })
    await page.events.cancel({ eventId })
    await expect.poll(async () => (await page.orders.get({ orderId: order.orderId })).refunds).toHaveLength(2)
  })

  const owed = await venue.owed(0, 2, 3, 4, 5, 6, 7, 8)
  expect(owed.map(([tickets]) => tickets)).toEqual([45_00, 45_00, 0, 0, 30_00, 0, 0, 0])
  const journal = await venue.books(read => read('journal', 5))
  expect(journal.map(row => row.slice(1, 7))).toEqual([
    ['ticketsOwed', 700, -30_00, 'rescheduled', `${eventId}, ${days[3]}`, -1_96],
    ['tickets', 700, 30_00, 'rescheduled', `${eventId}, ${days[3]}`, 1_96],
  ])
  expect((await checkFigures(keys, quietLog)).differences).toEqual([])
}, 120_000)
