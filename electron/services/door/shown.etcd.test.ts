import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { readNow } from '../../data/warehouse/read-now'
import { buyingAt, holdSeats, sellSeats } from '../../tools/testing/buying'
import { bringToTonight } from '../../tools/testing/door'
import { type DoorTestSale, doorVenueForEachTest } from '../../tools/testing/door-venue'
import { cash, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { tallyOf } from './views'

let till: TestTerminal
const { venue, codeOf, refund, resultOf, rules, exceptions, doorAt } = doorVenueForEachTest(terminal => {
  till = terminal
})
const { eventId } = smallVenue
const hourMs = 3_600_000

it('shows which of an order’s tickets have been admitted', async () => {
  const sold = await sellSeats(till, 0, 1)
  await (await doorAt()).scan(codeOf(sold, 1))
  const views = till.orders.follow(sold.orderId, undefined)[Symbol.asyncIterator]()
  const first = await views.next()
  await views.return?.()
  expect(first.value).toMatchObject({ value: { used: [{ placeLabel: 'Row A, seat 2' }] } })
})

it('produces the same counts and lists as the reports', async () => {
  const sold = await sellSeats(till, 0, 1, 2, 3)
  const door = await doorAt()
  await rules(door).setReentry(till.seller, { eventId, isAllowed: true })
  for (const slot of [0, 1]) await door.scan(codeOf(sold, slot))
  await refund(sold, 1)
  door.connect(undefined)
  expect(await resultOf(door, codeOf(sold, 2), { way: 'out' })).toBe('out')
  await door.link.handingIn.look()
  expect(tallyOf(door, door.list.near())).toEqual({ sold: 3, came: 1, inside: 1, returned: 1 })
  await expect.poll(exceptions(door)).toEqual(['refunded-since'])

  await bringToTonight(venue.keys, eventId, { start: new Date(Date.now() - hourMs).toISOString() })
  const filter = { from: '2000-01-01', until: '2100-01-01' }
  const { reports } = await readNow(
    venue.keys,
    { names: ['attendance', 'door-exceptions'], filter },
    till.log,
  )
  expect(reports[0]?.rows[0]?.slice(3)).toEqual([3, 1, 2, expect.closeTo(1 / 3), 2, 1])
  expect(reports[1]?.rows.map(row => row[4])).toEqual(['refunded-since'])
})

it('finds a party by three letters or a seat, admits part of it, and drops an erased name', async () => {
  const door = await doorAt()
  const { username: buyer } = await till.customers.create(till.seller, {
    username: newId(),
    name: 'Zoë Müller',
  })
  const { amountMinor, ...sale } = await holdSeats(till, 10, 11, 12)
  await till.selling.commit(till.seller, { ...sale, buyer, payments: cash(amountMinor) })
  const reserved = await buyingAt(till).reserve(0, { customerName: 'Ada Byron' })
  await till.caughtUp()
  await door.following.look()
  const find = async (text: string) => (await door.routes.find({ text })).parties
  const admit = async ({ orderId }: DoorTestSale, ...ticketIds: string[]) =>
    (await door.routes.admit({ scanId: newId(), way: 'in', orderId, eventId, ticketIds })).verdicts.map(
      ({ result }) => result,
    )

  expect(await find('mu')).toEqual([])
  for (const seat of ['B 2', 'b2'])
    expect(await find(seat)).toMatchObject([{ name: 'Zoë Müller', tickets: [{ ticketId: 'hall.11' }] }])
  expect(await admit(sale, 'hall.10', 'hall.11')).toEqual(['admitted', 'admitted'])
  expect((await find('mul'))[0]?.tickets.map(({ used }) => used !== undefined)).toEqual([true, true, false])
  expect(await resultOf(door, codeOf(sale, 10))).toBe('already-in')
  expect(await admit(reserved, 'hall.0')).toEqual(['unpaid'])
  expect(await resultOf(door, reserved.number)).toBe('unpaid')

  for (const slot of [10, 11, 12]) await refund(sale, slot)
  await till.customers.erase(till.seller, { username: buyer, operationId: newId() })
  await till.caughtUp()
  await door.following.look()
  expect(JSON.stringify([...door.list.orders.values()])).not.toContain('Müller')
})
