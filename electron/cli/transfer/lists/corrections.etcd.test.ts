import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { allUnder } from '../../../cluster/all-under'
import { put } from '../../../cluster/txn'
import { keyspace } from '../../../keyspace'
import { stepOn } from '../../../testing/goods-house'
import type { Importing } from '../../../testing/importing'
import { ticketImportsForEachTest } from '../../../testing/ticket-imports'
import { answerOf } from '../../testing'

/* A manager corrects her sheet, and imports it again. */

let house: Importing
const { orderWith } = ticketImportsForEachTest(answerOf, own => {
  house = own
})

const programme = (name: string, row: string, ...flags: string[]) =>
  house.imported(name, ['Show,Date,Venue,Capacity,Price,Child', row], ...flags)
const brought = async <Kind extends typeof keyspace.event | typeof keyspace.user>(kind: Kind) =>
  (await allUnder(house.foyer.keys, kind.prefix())).map(kv => kind.read(kv)).filter(own => own.brought)

it('asks whether another name at the same time is a change', async () => {
  await programme('a.csv', 'Hamlett,2099-05-03 19:30,Barn,80,12,6')
  const corrected = 'Hamlet,2099-05-03 19:30,Barn,80,12,6'
  expect(await programme('b.csv', corrected)).toMatchObject({ written: 0, ok: false })
  await programme('b.csv', corrected, '--answers', 'other-name=moved')
  expect(await brought(keyspace.event)).toMatchObject([{ name: 'Hamlet' }])
})

it.each(['80,12,8', '120,12,6'])('lists a performance with %s as different', async figures => {
  await programme('a.csv', 'Hamlet,2099-05-03 19:30,Barn,80,12,6')
  expect((await programme('b.csv', `Hamlet,2099-05-03 19:30,Barn,${figures}`)).said).toContain(
    'Different here',
  )
})

it('gives a draft its first prices although it stays one, and takes back no price that was changed since', async () => {
  await programme('a.csv', 'Hamlet,2099-05-03 19:30,Barn,80,,')
  await programme('b.csv', 'Hamlet,2099-05-03 19:30,Barn,80,12,6', '--answers', 'on-sale=draft')
  const [{ eventId = '', status = '' } = {}] = await brought(keyspace.event)
  const [type] = await allUnder(house.foyer.keys, keyspace.ticketType.prefix(`${eventId}`))
  expect([status, type?.value]).toEqual(['draft', expect.stringContaining('1200')])
  await house.foyer.keys.txn({
    compare: [],
    success: [put(type?.key ?? '', type?.value.replace('1200', '1400') ?? '')],
  })
  expect(await house.takenBack('b.csv')).toMatchObject({ undone: 0 })
})

it('takes a corrected name, and corrections that come with the first numbers', async () => {
  await house.imported('a.csv', ['Name,Email,Phone', 'Jon Smith,jon@example.org,01584 111111'])
  await house.imported('b.csv', ['Name,Email', 'John Smith,jon@example.org'])
  await house.imported('c.csv', ['ID,Name,Email,Phone', '7,J Smith,jon@example.org,01584 222222'])
  expect(await brought(keyspace.user)).toMatchObject([{ name: 'John Smith', phone: '01584 222222' }])
})

it('doubles neither of two who share an address when the sheet is sorted anew', async () => {
  const rows = ['Ann Lee,lee@example.org', 'Bob Lee,lee@example.org']
  await house.imported('a.csv', ['Name,Email', ...rows])
  await house.imported('b.csv', ['Name,Email', ...rows.toReversed()])
  expect(await brought(keyspace.user)).toHaveLength(2)
})

it('warns of a gift card whose zeros were put back, and ends one that was only a test', async () => {
  await house.imported('a.csv', ['Gift card,Balance', '4711,20'])
  expect((await house.imported('b.csv', ['Gift card,Balance', '0004711,20'], '--trial')).said).toContain(
    'more or fewer zeros',
  )
  await house.imported('c.csv', ['Gift card,Balance,Test card', '4711,20,yes'])
  expect(await house.foyer.staff.codes.gift({ code: '4711' })).toMatchObject({ balanceMinor: 0 })
})

it.each([
  ['paid', 'reserved'],
  ['reserved', 'paid'],
])(
  'parts an order of which a later file has one ticket %s and one %s, and takes that back',
  async (...states) => {
    const sheet = (name: string, ...all: string[]) =>
      house.imported(name, [
        'Order,Barcode,Event,Row,Seat,Price,Status',
        ...all.map((state, n) => `K1,77000${n},play,1,${n + 1},20,${state}`),
      ])
    await sheet('a.csv', 'reserved', 'reserved')
    await sheet('b.csv', ...states)
    const statuses = async () => [(await orderWith('770000')).status, (await orderWith('770001')).status]
    expect(await statuses()).toEqual(states.map(own => (own === 'paid' ? 'sold' : own)))
    expect(await sheet('b.csv', ...states)).toMatchObject({ written: 0, unchanged: 2 })
    await house.takenBack('b.csv')
    expect(await statuses()).toEqual(['reserved', 'reserved'])
  },
)

it('keeps the prices of tickets that a later list has without any', async () => {
  await house.imported('a.csv', ['Order,Event,Row,Seat,Price', 'K1,play,1,1,20'])
  await house.imported('b.csv', ['Order,Barcode,Event,Row,Seat', 'K1,770001,play,1,1'])
  expect(await orderWith('770001')).toMatchObject({ totalMinor: 20_00 })
})

it('moves a whole party whose buyer the house knows by a longer name', async () => {
  await house.imported('people.csv', ['Name,Email', 'John Smith,john@example.org'])
  const sheet = (name: string, seats: string) =>
    house.imported(name, [
      'Order,Name,Email,Event,Row,Seats,Total',
      `K1,J Smith,john@example.org,play,1,${seats},40`,
    ])
  await sheet('a.csv', '1-2')
  await sheet('b.csv', '3-4')
  expect((await orderWith('K1')).elsewhere?.tickets).toMatchObject([{ slot: 2 }, { slot: 3 }])
})

it('adds a further sale of a known order on another day, once, if the file only adds', async () => {
  const sheet = (name: string, row: string) =>
    house.imported(name, ['Order,Event,Tickets,Total,Sold on', row], '--answers', 'later-file=adds')
  await sheet('a.csv', 'K1,play,2,40,2026-01-05')
  expect(await sheet('b.csv', 'K1,play,1,20,2026-01-09')).toMatchObject({
    written: 1,
    proof: [{ new: { tickets: 1 } }],
  })
  expect(await sheet('b.csv', 'K1,play,1,20,2026-01-09')).toMatchObject({ written: 0 })
  expect((await house.foyer.staff.orders.find({ of: { by: 'text', text: 'K1' } })).rows).toHaveLength(2)
})

it('refuses a barcode that differs from another only in its capitals', async () => {
  const rows = ['Order,Barcode,Event,Row,Seat,Price', 'K1,aB3dE5gH,play,1,1,20', 'K2,Ab3De5Gh,play,1,2,20']
  expect(await house.imported('a.csv', rows)).toMatchObject({ rejected: 1 })
})

it('names only the seats that a party loses, if its first ones go', async () => {
  const sheet = (name: string, row: string, ...flags: string[]) =>
    house.imported(name, ['Order,Barcode,Event,Row,Seats,Total', `K1,770001,play,1,${row}`], ...flags)
  await sheet('a.csv', '1-4,100')
  expect((await sheet('b.csv', '3-4,50', '--trial')).said).toMatch(
    /No longer valid: K1 .* 2 tickets .*€50.00/,
  )
  await sheet('b.csv', '3-4,50')
  expect((await orderWith('K1')).elsewhere?.changes?.flatMap(own => own.moved) ?? []).toEqual([])
})

it('removes the buyer of two imports when the later is taken back last', async () => {
  for (const n of [1, 2])
    await house.imported(`${n}.csv`, [
      'Order,Name,Email,Event,Row,Seat,Price',
      `K${n},Olga Marsh,olga@example.org,play,1,${n},20`,
    ])
  for (const n of [1, 2]) await house.takenBack(`${n}.csv`)
  expect(await brought(keyspace.user)).toEqual([])
})

it('finds a buyer by her surname and her address, and keeps the fuller name', async () => {
  await house.imported('a.csv', ['Name,Email', 'Edith Crane,edith@example.org'])
  await house.imported('b.csv', [
    'Order,Name,Email,Event,Row,Seat,Price',
    'K1,Mrs Crane,edith@example.org,play,1,1,20',
  ])
  await house.imported('c.csv', ['Name,Email', '"CRANE, Mrs E",edith@example.org'])
  expect(await brought(keyspace.user)).toMatchObject([{ name: 'Edith Crane' }])
})

it('gives nobody the telephone number of another who has the same address', async () => {
  await house.imported('a.csv', ['Name,Email,Phone', 'Cat Dean,cat@example.org,01632 960103'])
  for (const [name, answer] of [
    ['Dan East', 'Y'],
    ['Eve Ford', 'N'],
  ])
    await house.imported(`${name}.csv`, [
      'Name,Email,Phone,Newsletter',
      `${name},cat@example.org,01632 96010${answer === 'Y' ? 4 : 5},${answer}`,
    ])
  const people = (await brought(keyspace.user)).map(own => `${own.name} ${own.phone}`)
  expect(people.sort()).toEqual(['Cat Dean 01632 960103', 'Dan East 01632 960104'])
})

it('names the tickets that a file without numbers lacks, although another buyer’s row is refused', async () => {
  const headings = 'Name,Event,Row,Seat,Price'
  await house.imported('a.csv', [headings, 'Ida Varga,play,1,1,20', 'Ole Brandt,play,1,2,20'])
  const later = [headings, 'Ida Varga,play,1,1,20', 'Eva Falk,play,1,99,20']
  expect((await house.imported('b.csv', later, '--trial')).said).toMatch(
    /not in this one: 1 ticket\n.*Ole Brandt/,
  )
})

it('puts an address that is somebody else’s into the notes of a customer who has none', async () => {
  const headings = 'Customer number,Name,Email'
  await house.imported('a.csv', [headings, '1,Tom Varga,home@example.org', '2,Ida Varga,'])
  const later = [headings, '1,Tom Varga,', '2,Ida Varga,home@example.org']
  expect(await house.imported('b.csv', later)).toMatchObject({ written: 1 })
  expect((await brought(keyspace.user)).find(own => own.name === 'Ida Varga')).toMatchObject({
    notes: 'home@example.org',
  })
  expect(await house.imported('c.csv', later)).toMatchObject({ written: 0 })
})

it('says what taking back removes, and what it only sets back', async () => {
  await house.imported('a.csv', ['Code,Balance', 'GC1001,20'])
  await house.imported('b.csv', ['Code,Balance', 'GC1001,15', 'GC1002,30', 'GC1003,30'])
  expect((await house.takenBack('b.csv')).said).toContain('Removed: 2. Set back to before the import: 1.')
})

it('says that it has kept cards which are all blocked', async () => {
  const { written, said } = await house.imported('a.csv', ['Code,Balance,Status', 'GC1001,20,blocked'])
  expect([written, said]).toEqual([0, expect.stringMatching(/the door can say so: 1.\nDone/)])
})

it('writes off a card that a later file has ended', async () => {
  await house.imported('a.csv', ['Code,Balance,Expires', 'GC1001,20,2099-12-31'])
  await house.imported('b.csv', ['Code,Balance,Expires', 'GC1001,20,2020-12-31'])
  const cards = await allUnder(house.foyer.keys, keyspace.gift.prefix())
  expect(cards.map(kv => keyspace.gift.read(kv)).filter(own => own.brought)).toMatchObject([
    { balanceMinor: 0 },
  ])
})

it('counts a refund that cannot come in against the old total, and frees no seat for it', async () => {
  const rows = [
    'Order,Type of transaction,Event,Row,Seat,Amount',
    'K1,Sale,play,1,1,18',
    'K1,Refund,play,1,1,-6',
  ]
  const { proof, said } = await house.imported('a.csv', rows, '--allow-rejected')
  expect(proof).toMatchObject([{ old: { tickets: 1, minor: 12_00 }, new: { tickets: 1, minor: 18_00 } }])
  expect(said).not.toContain('They take no seat')
})

it('gives a reservation without a price the house’s', async () => {
  const { totalMinor } = await house.imported('a.csv', ['Order,Event,Row,Seat,Paid', 'K1,play,1,1-2,to pay'])
  expect([totalMinor, (await orderWith('K1')).totalMinor]).toEqual([{ EUR: 60_00 }, 60_00])
})

it('shares an order’s sum by the house’s prices, with a carer aside', async () => {
  const show = 'Hamlet,2099-05-03 19:30'
  await programme('a.csv', `${show},Barn,80,12,6`)
  const rows = [
    'Order,Event,Date,Type,Order total',
    ...['Adult', 'Child', 'Carer'].map(type => `K1,${show},${type},18`),
  ]
  await house.imported('b.csv', rows)
  expect((await orderWith('K1')).lines.map(own => own.priceMinor)).toEqual([12_00, 6_00, 0])
  expect(await house.imported('c.csv', rows)).toMatchObject({ written: 0 })
})

it('takes a price’s name for the house’s type that it does not negate, and says so', async () => {
  const names = ['Non-child', 'Adult (no concession)', 'Child concession', 'Adult', 'Adult with child']
  const rows = names.map((name, n) => `K${n},play,1,${n + 1},20,${name}`)
  const { said } = await house.imported('a.csv', ['Order,Event,Row,Seat,Price,Ticket type', ...rows])
  expect(said).toContain(': Non-child → Adult, Child concession → Child, Adult with child → Adult. ')
  expect((await orderWith('K1')).lines).toMatchObject([{ priceType: 'adult' }])
  await programme('b.csv', 'Hamlet,2099-05-03 19:30,Barn,80,12,')
  const lacking = ['Order,Event,Price,Ticket type', 'K8,Hamlet,6,Child', 'K9,Hamlet,0,Carer']
  expect((await house.imported('c.csv', lacking)).said).toContain(': Child (Hamlet) → Adult. ')
})

it('says that the house has issued a card of that code itself', async () => {
  const own = keyspace.gift.encode({ balanceMinor: 50_00, issuedMinor: 50_00, currency: 'EUR' })
  await house.foyer.keys.txn({ compare: [], success: [put(keyspace.gift.key('RAFFLE50'), own)] })
  expect((await house.imported('a.csv', ['Code,Balance', 'RAFFLE50,10'])).said).toContain(
    'has issued a card with that code itself',
  )
})

it('counts a ticket that stays on another date here as a difference of the file’s', async () => {
  const rows = (event: string) => [
    'Order,Barcode,Event,Row,Seat,Price',
    `K1,770001,${event},1,1,20`,
    `K1,770002,${event},1,2,20`,
  ]
  await house.imported('a.csv', rows('gala'))
  const places = [{ eventId: 'gala', areaId: 'stalls', slot: 0 }]
  await house.foyer.staff.orders.refund({
    ...stepOn(await orderWith('K1')),
    places,
    amountMinor: 20_00,
    to: { method: 'cash' },
  })
  expect((await house.imported('b.csv', rows('next-1'))).proof).toMatchObject([
    { old: { tickets: 2 }, new: { tickets: 0 }, changedHere: { tickets: 1, minor: 20_00 } },
  ])
})

it('asks what a price is for that the house’s prices show to be a sum', async () => {
  const tried = async (price: number) =>
    (await house.imported('a.csv', ['Order,Event,Row,Seat,Price', `K1,play,1,1-3,${price}`], '--trial')).ok
  expect([await tried(90), await tried(30)]).toEqual([false, true])
})

it('ends the old and new totals with their sum', async () => {
  const { said } = await house.imported('a.csv', [
    'Order,Event,Row,Seat,Price',
    'K1,play,1,1,20',
    'K2,gala,1,1,25',
  ])
  expect(said).toContain('Total | 2 | €45.00 | 2 | €45.00 | 0 | €0.00')
})

it('says that taking back forgets a blocked card', async () => {
  await house.imported('a.csv', ['Code,Balance,Status', 'GC1001,20,blocked', 'GC1002,20,active'])
  expect((await house.takenBack('a.csv')).said).toContain('1 row. Also 1 blocked or ended card')
})

it('gives a further price to its section only, or as a sum off each, and exports them so', async () => {
  const hall = ['Section,Row,Seat,Price zone', 'Stalls,A,1-4,Band A', 'Circle,B,1-4,Band B']
  await house.imported('h.csv', hall, '--as', 'plan', '--hall', 'Barn')
  const rows = [
    'Show,Date,Venue,Stalls Adult,Circle Adult,Stalls Child,Circle Child,Concession',
    'Aladdin,2099-05-03 19:30,Barn,20,15,12,8,2.00 off',
  ]
  await house.imported('a.csv', rows)
  const [{ eventId = '' } = {}] = await brought(keyspace.event)
  const types = await allUnder(house.foyer.keys, keyspace.ticketType.prefix(`${eventId}`))
  expect(
    types.map(kv => keyspace.ticketType.read(kv).prices.map(own => `${own.priceType} ${own.priceMinor}`)),
  ).toEqual([
    ['adult 2000', 'child 1200', 'concession 1800'],
    ['adult 1500', 'child 800', 'concession 1300'],
  ])
  const own = join(house.folder, 'own.csv')
  await house.run('export', 'events', own)
  const exported = (await readFile(own, 'utf8'))
    .split('\r\n')
    .filter((line, n) => n === 0 || line.includes('Aladdin'))
  expect(exported[0]).toContain('Further price: Band B Child')
  expect((await house.imported('b.csv', exported, '--trial')).said).toContain('Here already: 1')
})

it('moves the doors with a start that a later file changes', async () => {
  const imported = (time: string) =>
    house.imported('a.csv', ['Show,Date,Time', `Skiffle,2099-05-03,${time}`], '--answers', 'other-time=moved')
  await imported('Doors 7pm / show 7.45pm')
  await imported('8pm')
  const [{ start = '', doors = '' } = {}] = await brought(keyspace.event)
  expect(Date.parse(`${start}`) - Date.parse(`${doors}`)).toBe(45 * 60_000)
})

it('keeps the address of a customer whose later row has another town and no street, and notes that town', async () => {
  const sheet = (address: string) => ['Customer number,Name,Address,Town', `7,Fay Green,${address}`]
  await house.imported('a.csv', sheet('6 Bell Ln,Ludlow'))
  await house.imported('b.csv', sheet(',Hereford'))
  const { entries } = await house.foyer.staff.imports.all({ kind: 'customers' })
  expect(entries).toContainEqual(expect.objectContaining({ address: '6 Bell Ln\nLudlow', notes: 'Hereford' }))
})

it('keeps apart two people of one surname who share an e-mail address', async () => {
  const people = (name: string, ...rows: string[]) =>
    house.imported(name, ['Name,Email,Newsletter,Notes', ...rows])
  await people(
    'a.csv',
    'Ada Voss,voss@example.org,yes,',
    'Jean Voss,voss@example.org,,',
    'Cara Dunn,dunn@example.org,yes,',
  )
  await people('b.csv', 'Max Voss,voss@example.org,,Deceased', 'Sam Dunn,dunn@example.org,,Do not contact')
  const sold = ['Mrs J Voss', 'Mr B Voss', 'Mrs Voss'].map(
    (name, n) => `K${n},gala,1,${n + 1},${name},voss@example.org`,
  )
  await house.imported('c.csv', ['Order,Event,Row,Seat,Name,Email', ...sold])
  const users = await brought(keyspace.user)
  const named = (name: string) => users.find(own => own.name === name)
  expect(named('Ada Voss')).toMatchObject({ consents: { newsletter: { isGiven: true } } })
  expect([named('Ada Voss')?.notes, named('Cara Dunn')?.notes]).toEqual([undefined, undefined])
  expect(named('Max Voss')?.notes).toContain('Deceased')
  expect(named('Cara Dunn')?.consents).toEqual({ newsletter: expect.objectContaining({ isGiven: false }) })
  const buyers = await Promise.all(['K0', 'K1', 'K2'].map(async number => (await orderWith(number)).buyer))
  expect(buyers).toEqual(['Jean Voss', 'Mr B Voss', 'Ada Voss'].map(name => named(name)?.username))
})

it('asks whether to put on sale only what is not on sale', async () => {
  const row = 'Hamlet,2099-05-03 19:30,Barn,80,12,6'
  expect((await programme('a.csv', row)).said).toContain('Put them on sale?')
  expect((await programme('b.csv', row)).said).not.toContain('Put them on sale?')
})

it('cancels the seat that a booking has lost, also where its name was corrected', async () => {
  const sheet = (name: string, seats: string, ...flags: string[]) =>
    house.imported(
      `${name}.csv`,
      ['Name,Phone,Event,Row,Seats', `${name},01584 876543,gala,1,${seats}`],
      ...flags,
    )
  await sheet('Jade', '1-2')
  expect((await sheet('Jade Hill', '1', '--trial')).said).toContain('No longer valid: Jade · gala')
  await sheet('Jade Hill', '1')
  expect((await orderWith('Hill')).lines).toHaveLength(1)
})

it('shows both tickets of an order that swap their seats as changed, and keeps a new e-mail address', async () => {
  const sheet = (email: string, ...seats: number[]) => [
    'Order,Barcode,Event,Row,Seat,Name,Email',
    ...seats.map((seat, n) => `K1,77000${n},gala,1,${seat},Ida Varga,${email}`),
  ]
  await house.imported('a.csv', sheet('ida@example.org', 1, 2))
  const { said } = await house.imported('b.csv', sheet('ida@example.org', 2, 1), '--trial')
  expect(said).toMatch(/Changed or completed: 2.*Here now:[^\n]* 1 1.*Here now:[^\n]* 1 2/s)
  await house.imported('c.csv', sheet('varga@example.org', 1, 2))
  expect(await brought(keyspace.user)).toMatchObject([
    { email: 'ida@example.org', notes: 'varga@example.org' },
  ])
})

it('does not call a ticket missing whose row cannot be read', async () => {
  const sheet = (price: string) => ['Order,Event,Row,Seat,Price', 'K1,gala,1,1,20', `K2,gala,1,2,${price}`]
  await house.imported('a.csv', sheet('20'))
  expect((await house.imported('b.csv', sheet('#VALUE!'), '--trial')).said).not.toContain('not in this one')
})
