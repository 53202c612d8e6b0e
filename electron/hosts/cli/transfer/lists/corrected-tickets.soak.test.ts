import { expect, it } from 'vitest'
import { keyspace } from '../../../../data/keyspace'
import { answerOf } from '../../../../tools/testing/cli'
import { stepOn } from '../../../../tools/testing/goods-venue'
import { broughtOf, type Importing } from '../../../../tools/testing/importing'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

/* A manager corrects her list of tickets, and imports it again. */

let venue: Importing
const { orderWith } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

const programme = (name: string, row: string, ...flags: string[]) =>
  venue.imported(name, ['Show,Date,Venue,Capacity,Price,Child', row], ...flags)

it.each([
  ['paid', 'reserved'],
  ['reserved', 'paid'],
])(
  'splits an order when a later file shows one ticket as %s and one as %s, and undoes the split',
  async (...states) => {
    const sheet = (name: string, ...all: string[]) =>
      venue.imported(name, [
        'Order,Barcode,Event,Row,Seat,Price,Status',
        ...all.map((state, n) => `K1,77000${n},play,1,${n + 1},20,${state}`),
      ])
    await sheet('a.csv', 'reserved', 'reserved')
    await sheet('b.csv', ...states)
    const statuses = async () => [(await orderWith('770000')).status, (await orderWith('770001')).status]
    expect(await statuses()).toEqual(states.map(state => (state === 'paid' ? 'sold' : state)))
    expect(await sheet('b.csv', ...states)).toMatchObject({ written: 0, unchanged: 2 })
    await venue.takenBack('b.csv')
    expect(await statuses()).toEqual(['reserved', 'reserved'])
  },
)

it('keeps ticket prices when a later list has none', async () => {
  await venue.imported('a.csv', ['Order,Event,Row,Seat,Price', 'K1,play,1,1,20'])
  await venue.imported('b.csv', ['Order,Barcode,Event,Row,Seat', 'K1,770001,play,1,1'])
  expect(await orderWith('770001')).toMatchObject({ totalMinor: 20_00 })
})

it('moves a whole party whose buyer is on record under a longer name', async () => {
  await venue.imported('people.csv', ['Name,Email', 'John Smith,john@example.org'])
  const sheet = (name: string, seats: string) =>
    venue.imported(name, [
      'Order,Name,Email,Event,Row,Seats,Total',
      `K1,J Smith,john@example.org,play,1,${seats},40`,
    ])
  await sheet('a.csv', '1-2')
  await sheet('b.csv', '3-4')
  expect((await orderWith('K1')).elsewhere?.tickets).toMatchObject([{ slot: 2 }, { slot: 3 }])
})

it('adds another sale to a known order on a different day, only once, if the file only adds', async () => {
  const sheet = (name: string, row: string) =>
    venue.imported(name, ['Order,Event,Tickets,Total,Sold on', row], '--answers', 'later-file=adds')
  await sheet('a.csv', 'K1,play,2,40,2026-01-05')
  expect(await sheet('b.csv', 'K1,play,1,20,2026-01-09')).toMatchObject({
    written: 1,
    proof: [{ new: { tickets: 1 } }],
  })
  expect(await sheet('b.csv', 'K1,play,1,20,2026-01-09')).toMatchObject({ written: 0 })
  expect((await venue.foyer.staff.orders.find({ of: { by: 'text', text: 'K1' } })).rows).toHaveLength(2)
})

it('rejects a barcode that differs from another only in case', async () => {
  const rows = ['Order,Barcode,Event,Row,Seat,Price', 'K1,aB3dE5gH,play,1,1,20', 'K2,Ab3De5Gh,play,1,2,20']
  expect(await venue.imported('a.csv', rows)).toMatchObject({ rejected: 1 })
})

it('lists only the seats that a party loses when its first seats are removed', async () => {
  const sheet = (name: string, row: string, ...flags: string[]) =>
    venue.imported(name, ['Order,Barcode,Event,Row,Seats,Total', `K1,770001,play,1,${row}`], ...flags)
  await sheet('a.csv', '1-4,100')
  expect((await sheet('b.csv', '3-4,50', '--trial')).said).toMatch(
    /No longer valid: K1 .* 2 tickets .*€50.00/,
  )
  await sheet('b.csv', '3-4,50')
  expect((await orderWith('K1')).elsewhere?.changes?.flatMap(change => change.moved) ?? []).toEqual([])
})

it('lists the tickets missing from a file without numbers, even if another buyer’s row is rejected', async () => {
  const headings = 'Name,Event,Row,Seat,Price'
  await venue.imported('a.csv', [headings, 'Ida Varga,play,1,1,20', 'Ole Brandt,play,1,2,20'])
  const later = [headings, 'Ida Varga,play,1,1,20', 'Eva Falk,play,1,99,20']
  expect((await venue.imported('b.csv', later, '--trial')).said).toMatch(
    /missing from this one: 1 ticket\n.*Ole Brandt/,
  )
})

it('deducts a refund that cannot be imported from the old total, and does not release its seat', async () => {
  const rows = [
    'Order,Type of transaction,Event,Row,Seat,Amount',
    'K1,Sale,play,1,1,18',
    'K1,Refund,play,1,1,-6',
  ]
  const { proof, said } = await venue.imported('a.csv', rows, '--allow-rejected')
  expect(proof).toMatchObject([{ old: { tickets: 1, minor: 12_00 }, new: { tickets: 1, minor: 18_00 } }])
  expect(said).not.toContain('take no seat')
})

it('uses the venue’s price for a reservation that has none', async () => {
  const { totalMinor } = await venue.imported('a.csv', ['Order,Event,Row,Seat,Paid', 'K1,play,1,1-2,to pay'])
  expect([totalMinor, (await orderWith('K1')).totalMinor]).toEqual([{ EUR: 60_00 }, 60_00])
})

it('splits an order’s total by the venue’s prices, excluding a carer', async () => {
  const show = 'Hamlet,2099-05-03 19:30'
  await programme('a.csv', `${show},Barn,80,12,6`)
  const rows = [
    'Order,Event,Date,Type,Order total',
    ...['Adult', 'Child', 'Carer'].map(type => `K1,${show},${type},18`),
  ]
  await venue.imported('b.csv', rows)
  expect((await orderWith('K1')).lines.map(line => line.priceMinor)).toEqual([12_00, 6_00, 0])
  expect(await venue.imported('c.csv', rows)).toMatchObject({ written: 0 })
})

it('maps a price name to a price type that it does not negate, and reports the mapping', async () => {
  const names = [
    'Non-child',
    'Adult (no concession)',
    'Child concession',
    'Adult',
    'Adult with child',
    'Adult accompanying child',
  ]
  const rows = names.map((name, n) => `K${n},play,1,${n + 1},20,${name}`)
  const { said } = await venue.imported('a.csv', ['Order,Event,Row,Seat,Price,Ticket type', ...rows])
  expect(said).toContain(
    ': Non-child → Adult, Child concession → Child, Adult with child → Adult, Adult accompanying child → Adult. ',
  )
  expect((await orderWith('K1')).lines).toMatchObject([{ priceType: 'adult' }])
  await programme('b.csv', 'Hamlet,2099-05-03 19:30,Barn,80,12,')
  const lacking = ['Order,Event,Price,Ticket type', 'K8,Hamlet,6,Child', 'K9,Hamlet,0,Carer']
  expect((await venue.imported('c.csv', lacking)).said).toContain(': Child (Hamlet) → Adult. ')
})

it('counts a ticket that stays on another date here as a difference from the file', async () => {
  const rows = (event: string) => [
    'Order,Barcode,Event,Row,Seat,Price',
    `K1,770001,${event},1,1,20`,
    `K1,770002,${event},1,2,20`,
  ]
  await venue.imported('a.csv', rows('gala'))
  const places = [{ eventId: 'gala', areaId: 'stalls', slot: 0 }]
  await venue.foyer.staff.orders.refund({
    ...stepOn(await orderWith('K1')),
    places,
    amountMinor: 20_00,
    to: { method: 'cash' },
  })
  expect((await venue.imported('b.csv', rows('next-1'))).proof).toMatchObject([
    { old: { tickets: 2 }, new: { tickets: 0 }, changedHere: { tickets: 1, minor: 20_00 } },
  ])
})

it('asks what a price covers when the venue’s prices suggest that it is a total', async () => {
  const tried = async (price: number) =>
    (await venue.imported('a.csv', ['Order,Event,Row,Seat,Price', `K1,play,1,1-3,${price}`], '--trial')).ok
  expect([await tried(90), await tried(30)]).toEqual([false, true])
})

it('ends the old and new totals with a grand total', async () => {
  const { said } = await venue.imported('a.csv', [
    'Order,Event,Row,Seat,Price',
    'K1,play,1,1,20',
    'K2,gala,1,1,25',
  ])
  expect(said).toContain('Total | 2 | €45.00 | 2 | €45.00 | 0 | €0.00')
})

it('cancels a seat removed from a booking, even if the booking’s name was corrected', async () => {
  const sheet = (name: string, seats: string, ...flags: string[]) =>
    venue.imported(
      `${name}.csv`,
      ['Name,Phone,Event,Row,Seats', `${name},01584 876543,gala,1,${seats}`],
      ...flags,
    )
  await sheet('Jade', '1-2')
  expect((await sheet('Jade Hill', '1', '--trial')).said).toContain('No longer valid: Jade · gala')
  await sheet('Jade Hill', '1')
  expect((await orderWith('Hill')).lines).toHaveLength(1)
})

it('shows both tickets as changed when they swap seats within an order, and keeps a new email address', async () => {
  const sheet = (email: string, ...seats: number[]) => [
    'Order,Barcode,Event,Row,Seat,Name,Email',
    ...seats.map((seat, n) => `K1,77000${n},gala,1,${seat},Ida Varga,${email}`),
  ]
  await venue.imported('a.csv', sheet('ida@example.org', 1, 2))
  const { said } = await venue.imported('b.csv', sheet('ida@example.org', 2, 1), '--trial')
  expect(said).toMatch(/Updated: 2.*Here now:[^\n]* 1 1.*Here now:[^\n]* 1 2/s)
  await venue.imported('c.csv', sheet('varga@example.org', 1, 2))
  expect(await broughtOf(venue, keyspace.user)).toMatchObject([
    { email: 'ida@example.org', notes: 'varga@example.org' },
  ])
})

it('does not report a ticket as missing when its row is unreadable', async () => {
  const sheet = (price: string) => ['Order,Event,Row,Seat,Price', 'K1,gala,1,1,20', `K2,gala,1,2,${price}`]
  await venue.imported('a.csv', sheet('20'))
  expect((await venue.imported('b.csv', sheet('#VALUE!'), '--trial')).said).not.toContain(
    'missing from this one',
  )
})

it('shows every ticket of a party that was imported as cancelled, and makes the party valid again', async () => {
  const sheet = (state: string, ...flags: string[]) =>
    venue.imported(
      `${state}.csv`,
      ['Order,Barcode,Event,Row,Seats,Total,Status', `K1,770001,play,1,1-2,36,${state}`],
      ...flags,
    )
  await sheet('cancelled')
  expect((await sheet('paid', '--trial')).said).toMatch(/Here now: .* 2 tickets .*€36.00/)
  await sheet('paid')
  expect((await orderWith('770001')).elsewhere?.tickets).toHaveLength(2)
})
