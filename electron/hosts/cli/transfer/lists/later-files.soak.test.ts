import { join } from 'node:path'
import { expect, it } from 'vitest'
import writeXlsxFile from 'write-excel-file/node'
import { allUnder } from '../../../../cluster/etcd/all-under'
import { put } from '../../../../cluster/etcd/txn'
import { keyspace } from '../../../../data/keyspace'
import { answerOf } from '../../../../tools/testing/cli'
import type { Importing } from '../../../../tools/testing/importing'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

let venue: Importing
const { orderWith, scan, agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

const file = (...rows: string[]) => ['Order,Barcode,Event,Row,Seat,Price,Name', ...rows]
const seatsOf = async (text: string) => (await orderWith(text)).lines.map(({ slot }) => slot + 1)

it('gives a row a seat that is vacated by a later row', async () => {
  await venue.imported('a.csv', file('K1,1001,gala,1,1,20,Ida Varga', 'K2,1002,gala,1,2,20,Ole Brandt'))
  const later = file(
    'K3,1003,gala,1,1,20,Noor Haddad',
    'K1,1001,gala,1,2,20,Ida Varga',
    'K2,1002,gala,1,3,20,Ole Brandt',
  )
  expect(await venue.imported('b.csv', later, '--trial')).toMatchObject({ wouldWrite: 3, rejected: 0 })
  expect(await venue.imported('b.csv', later)).toMatchObject({ written: 3, ok: true })
  expect(await Promise.all(['Haddad', 'Varga', 'Brandt'].map(seatsOf))).toEqual([[1], [2], [3]])
  expect(await venue.imported('b.csv', later)).toMatchObject({ written: 0, unchanged: 3 })
  expect(await venue.takenBack('b.csv')).toMatchObject({ undone: 3, stay: [] })
  expect(await Promise.all(['Varga', 'Brandt'].map(seatsOf))).toEqual([[1], [2]])
})

it('does not reuse the number of an undone order', async () => {
  await venue.imported('a.csv', file('K1,1001,gala,1,1,20,Ida Varga'))
  await venue.takenBack('a.csv')
  await venue.imported('b.csv', file('K2,1002,gala,1,2,20,Ole Brandt'))
  expect((await orderWith('Brandt')).number).toBe('X00-000002')
})

it('keeps the leading zeros of barcodes and order numbers when a later file has dropped them', async () => {
  await venue.imported('a.csv', file('007,00410001,play,1,1,20,Ida Varga'))
  expect(await venue.imported('b.csv', file('7,410001,play,1,1,20,Ida Varga'))).toMatchObject({
    written: 0,
    unchanged: 1,
  })
  expect(await scan('00410001')).toBe('admitted')
})

it('matches a customer with a new email address by name and phone, and undoes the transfer of an address', async () => {
  const people = (...rows: string[]) => ['Name,Email,Phone', ...rows]
  const addresses = async () =>
    (await allUnder(venue.foyer.keys, keyspace.user.prefix()))
      .map(kv => keyspace.user.read(kv))
      .flatMap(({ name, email }) => (name.endsWith('Sale') ? `${name} ${email}` : []))
  await venue.imported(
    'a.csv',
    people('Rita Sale,home@example.org,030 5550001', 'Seth Sale,home@example.org,030 5550002'),
  )
  await venue.imported(
    'b.csv',
    people('Rita Sale,rita@example.org,030 5550001', 'Seth Sale,home@example.org,030 5550002'),
  )
  expect(await addresses()).toEqual(['Rita Sale rita@example.org', 'Seth Sale home@example.org'])
  expect(await venue.takenBack('b.csv')).toMatchObject({ stay: [] })
  expect(await addresses()).toEqual(['Rita Sale home@example.org', 'Seth Sale undefined'])
})

it('rejects a barcode that a later file has replaced, but still finds its order', async () => {
  await venue.imported('a.csv', file('K1,1001,play,1,1,20,Ida Varga'))
  await venue.imported('b.csv', file('K1,2001,play,1,1,20,Ida Varga'))
  expect([await scan('1001'), await scan('2001')]).toEqual(['replaced', 'admitted'])
  expect((await orderWith('1001')).number).toBe('X00-000001')
})

it('does not cancel tickets of another buyer with the same order number', async () => {
  await venue.imported('a.csv', file('1,1001,gala,1,1,20,Ida Varga'))
  await venue.imported('b.csv', file('1,1002,gala,1,2,20,Ole Brandt'))
  expect(await Promise.all(['Varga', 'Brandt'].map(seatsOf))).toEqual([[1], [2]])
})

it('restores a cancelled ticket to another standing place if the original is now taken', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,5,20'])
  const standing = (...rows: string[]) => ['Order,Barcode,Event,Section,Price,Name,Status', ...rows]
  await venue.imported('a.csv', standing('K1,1001,gig,Floor,20,Ida Varga,paid'))
  await venue.imported('b.csv', standing('K1,1001,gig,Floor,20,Ida Varga,cancelled'))
  await venue.imported('c.csv', standing('K2,1002,gig,Floor,20,Ole Brandt,paid'))
  expect(await venue.takenBack('b.csv')).toMatchObject({ undone: 1, stay: [] })
  expect(await Promise.all(['Brandt', 'Varga'].map(seatsOf))).toEqual([[1], [2]])
  expect(await venue.takenBack('a.csv')).toMatchObject({ undone: 1, stay: [] })
})

it('keeps an order with its buyer after her name changes', async () => {
  const people = (name: string) => ['Customer ID,Name,Email', `1003,${name},ZOE@example.org`]
  const sold = ['Order,Event,Row,Seat,Name,Email', 'K1,gala,1,1,Zoe Bronte,zoe@example.org']
  await venue.imported('a.csv', people('Zoe Bronte'))
  await venue.imported('b.csv', sold)
  await venue.imported('c.csv', people('Zoe Clarke'))
  expect(await venue.imported('b.csv', sold)).toMatchObject({ written: 0 })
  expect((await orderWith('Clarke')).number).toBe('X00-000001')
})

it('removes a gift card written by two imports once both are undone', async () => {
  for (const sum of [30, 20]) await venue.imported(`${sum}.csv`, ['Gift card,Balance', `K100,${sum}`])
  for (const sum of [20, 30]) await venue.takenBack(`${sum}.csv`)
  expect(await allUnder(venue.foyer.keys, keyspace.gift.prefix())).toEqual([])
})

it('applies a later file that changes the price type or the sale date', async () => {
  const sold = (more: string) => [
    'Order,Event,Row,Seat,Price,Ticket type,Order date',
    `K1,gala,1,1,20,${more}`,
  ]
  await venue.imported('a.csv', sold('Student,2025-12-02'))
  for (const more of ['Adult,2025-12-02', 'Adult,2025-11-25'])
    expect(await venue.imported('b.csv', sold(more))).toMatchObject({ written: 1 })
  expect(await orderWith('K1')).toMatchObject({
    lines: [{ priceName: 'Adult (Sold before)' }],
    settledAt: expect.stringMatching(/^2025-11-25/),
  })
  await agreesWithReportCheck()
})

it('blocks a gift card again when the import that unblocked it is undone', async () => {
  for (const state of ['Blocked', 'Active'])
    await venue.imported(`${state}.csv`, ['Gift card,Balance,Status', `K100,20,${state}`])
  await venue.takenBack('Active.csv')
  expect(await venue.foyer.staff.codes.gift({ code: 'K100' })).toMatchObject({
    state: 'cancelled',
    balanceMinor: 0,
  })
})

it('adds a later file’s note to the order, and its address to the buyer', async () => {
  const sold = (more: string) => ['Order,Event,Row,Seat,Name,Email,Notes', `K1,gala,1,1,Flo Ulm,${more}`]
  await venue.imported('a.csv', sold(',By the aisle'))
  for (const more of [',Guide dog', 'flo@example.org,Guide dog'])
    expect(await venue.imported('b.csv', sold(more))).toMatchObject({ written: 1 })
  expect(await venue.imported('b.csv', sold('flo@example.org,Guide dog'))).toMatchObject({ written: 0 })
  expect((await orderWith('flo@example.org')).note).toBe('Old order K1 · By the aisle · Guide dog')
})

it('undoes the import of a customer who has only been sent a notification', async () => {
  const { keys } = venue.foyer
  await venue.imported('a.csv', ['Name,Email', 'Ena Dale,ena@example.org'])
  const [{ username } = { username: '' }] = (await allUnder(keys, keyspace.email.key('ena@example.org'))).map(
    kv => keyspace.email.read(kv),
  )
  const told = keyspace.inbox.encode({ eventId: 'play', at: new Date().toISOString(), text: 'It runs out.' })
  await keys.txn({ compare: [], success: [put(keyspace.inbox.key(username, 'reminder'), told)] })
  expect(await venue.takenBack('a.csv')).toMatchObject({ undone: 1, stay: [] })
  expect(await allUnder(keys, keyspace.inbox.prefix())).toEqual([])
})

it('treats a free ticket as a comp, so that it stays free on another seat', async () => {
  await venue.imported('p.csv', [
    'Event,Start,Capacity,Price,Further price: Comp',
    'gig,2099-01-01 20:00,5,20,0',
  ])
  const rows = ['Guest,0', 'Adult,0', 'Under 16,0', 'Adult,20'].map(
    (price, n) => `K1,gala,1,${n + 1},${price}`,
  )
  await venue.imported('a.csv', ['Order,Event,Row,Seat,Ticket type,Price', ...rows])
  expect((await orderWith('K1')).lines.map(line => line.priceType)).toEqual([
    'comp',
    'comp',
    'child',
    'adult',
  ])
})

it('undoes a change even if another ticket in the order has been admitted', async () => {
  const sold = (seat: number) => file('K1,1001,play,1,1,20,Ida Varga', `K1,1002,gala,1,${seat},20,Ida Varga`)
  await venue.imported('a.csv', sold(2))
  expect(await scan('1001')).toBe('admitted')
  await expect
    .poll(() => allUnder(venue.foyer.keys, keyspace.entry.prefix()), { timeout: 10_000 })
    .toHaveLength(1)
  await venue.imported('b.csv', sold(3))
  expect(await venue.takenBack('b.csv')).toMatchObject({ undone: 1, stay: [] })
  expect(await seatsOf('Varga')).toEqual([1, 2])
  expect(await venue.takenBack('a.csv')).toMatchObject({ undone: 0 })
})

it('keeps changes from later files in an order’s history until they are undone', async () => {
  await venue.imported('a.csv', file('K1,1001,gala,1,1,20,Ida Varga'))
  await venue.imported('b.csv', file('K1,1001,gala,1,2,18,Ole Brandt', 'K1,1002,gala,1,3,20,Ole Brandt'))
  const [from, to] = [1, 2].map(seat => ({ placeLabel: expect.stringMatching(`${seat}$`) }))
  expect((await orderWith('K1')).elsewhere?.changes).toMatchObject([
    { moved: [{ from, to }], added: 1, moreMinor: 18_00, also: ['buyer'] },
  ])
  await venue.takenBack('b.csv')
  expect((await orderWith('K1')).elsewhere?.changes).toBeUndefined()
})

it('only reports counts when previewing an undo', async () => {
  await venue.imported('a.csv', file('K1,1001,gala,1,1,20,Ida Varga', 'K2,1002,gala,1,2,20,Ole Brandt'))
  await venue.imported('b.csv', file('K2,1002,gala,1,3,20,Ole Brandt'))
  const tried = await venue.run('import', join(venue.folder, 'a.csv'), '--take-back', '--trial')
  expect(tried).toMatchObject({ undone: 1, stay: [{ name: 'X00-000002, K2, gala', why: 'later-import' }] })
  expect(await seatsOf('Varga')).toEqual([1])
})

it('finds a customer by the second phone number in the file', async () => {
  await venue.imported('a.csv', [
    'Order,Event,Row,Seat,Name,Phone,Mobile',
    'K1,gala,1,1,Ida Varga,030 5550001,0171 5550002',
  ])
  expect((await orderWith('0171 5550002')).number).toBe('X00-000001')
})

it('reads the requested sheet, and undoes only that sheet', async () => {
  const path = join(venue.folder, 'all.xlsx')
  const sheet = (name: string, ...rows: string[]) => ({ sheet: name, data: rows.map(row => row.split(',')) })
  await writeXlsxFile([
    sheet('People', 'Name,Email,Phone', 'Ena Dale,ena@example.org,'),
    sheet('Cards', 'Gift card,Balance', 'K100,20'),
  ]).toFile(path)
  expect(await venue.run('import', path, '--sheet', 'Card')).toMatchObject({
    status: 1,
    said: expect.stringContaining('It has People, Cards'),
  })
  expect(await venue.run('import', path, '--sheet', 'Cards')).toMatchObject({
    kind: 'gift-cards',
    written: 1,
  })
  expect(await venue.run('import', path)).toMatchObject({ kind: 'customers', written: 1 })
  expect(await venue.run('import', path, '--sheet', 'Cards', '--take-back')).toMatchObject({
    kind: 'gift-cards',
    undone: 1,
  })
})

it('gives a ticket to the spouse who shares an address, and reports a buyer known only by name', async () => {
  await venue.imported('c.csv', [
    'Name,Email,Phone',
    'Meg Yew,yews@example.org,030 5550001',
    'Rob Yew,yews@example.org,030 5550002',
  ])
  const sold = [
    'Order,Event,Row,Seat,Name,Email',
    'K1,gala,1,1,Rob Yew,yews@example.org',
    'K2,gala,1,2,Meg Yew,',
  ]
  expect((await venue.imported('t.csv', sold)).said).toContain(
    'New: 1.\nNew, but an existing customer has the same name: 1.',
  )
  expect((await orderWith('030 5550002')).number).toBe('X00-000001')
})

it('reports tickets for a draft, and a date missing from a later programme', async () => {
  const programme = [
    'Event,Start,Capacity,Price',
    'gig,2099-01-01 20:00,5,20',
    'gig,2099-01-02 20:00,5,20',
    'talk,2099-01-03 20:00,5,TBC',
  ]
  await venue.imported('p.csv', programme)
  expect((await venue.imported('q.csv', programme.slice(0, 2))).said).toContain(
    'and stay on sale. gig, 2099-01-02 20:00',
  )
  expect((await venue.imported('t.csv', ['Order,Event,Qty', 'K1,talk,1', 'K2,gala,1'])).said).toContain(
    'or the door will not list them. talk',
  )
})
