import { expect, it } from 'vitest'
import { usualRegion } from '#shared/base/region'
import { put } from '../../../../cluster/etcd/txn'
import { keyspace } from '../../../../data/keyspace'
import { answerOf } from '../../../../tools/testing/cli'
import { broughtOf, type Importing } from '../../../../tools/testing/importing'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

/* A manager corrects her list of customers, and imports it again. */

const { region } = keyspace.config
let venue: Importing
const { orderWith } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

it('accepts a corrected name, and corrections in the first file that has customer numbers', async () => {
  await venue.imported('a.csv', ['Name,Email,Phone', 'Jon Smith,jon@example.org,01584 111111'])
  await venue.imported('b.csv', ['Name,Email', 'John Smith,jon@example.org'])
  await venue.imported('c.csv', ['ID,Name,Email,Phone', '7,J Smith,jon@example.org,01584 222222'])
  expect(await broughtOf(venue, keyspace.user)).toMatchObject([{ name: 'John Smith', phone: '01584 222222' }])
})

it('does not duplicate two people who share an address when the sheet is re-sorted', async () => {
  const rows = ['Ann Lee,lee@example.org', 'Bob Lee,lee@example.org']
  await venue.imported('a.csv', ['Name,Email', ...rows])
  await venue.imported('b.csv', ['Name,Email', ...rows.toReversed()])
  expect(await broughtOf(venue, keyspace.user)).toHaveLength(2)
})

it('removes a buyer in two imports when the later import is undone last', async () => {
  for (const n of [1, 2])
    await venue.imported(`${n}.csv`, [
      'Order,Name,Email,Event,Row,Seat,Price',
      `K${n},Olga Marsh,olga@example.org,play,1,${n},20`,
    ])
  for (const n of [1, 2]) await venue.takenBack(`${n}.csv`)
  expect(await broughtOf(venue, keyspace.user)).toEqual([])
})

it('finds a buyer by her surname and her address, and keeps the fuller name', async () => {
  await venue.imported('a.csv', ['Name,Email', 'Edith Crane,edith@example.org'])
  await venue.imported('b.csv', [
    'Order,Name,Email,Event,Row,Seat,Price',
    'K1,Mrs Crane,edith@example.org,play,1,1,20',
  ])
  await venue.imported('c.csv', ['Name,Email', '"CRANE, Mrs E",edith@example.org'])
  expect(await broughtOf(venue, keyspace.user)).toMatchObject([{ name: 'Edith Crane' }])
})

it('does not give a customer the phone number of someone else at the same address', async () => {
  await venue.imported('a.csv', ['Name,Email,Phone', 'Cat Dean,cat@example.org,01632 960103'])
  for (const [name, answer] of [
    ['Dan East', 'Y'],
    ['Eve Ford', 'N'],
  ])
    await venue.imported(`${name}.csv`, [
      'Name,Email,Phone,Newsletter',
      `${name},cat@example.org,01632 96010${answer === 'Y' ? 4 : 5},${answer}`,
    ])
  const people = (await broughtOf(venue, keyspace.user)).map(customer => `${customer.name} ${customer.phone}`)
  expect(people.sort()).toEqual(['Cat Dean 01632 960103', 'Dan East 01632 960104'])
})

it('puts an address that belongs to someone else in the notes of a customer without one', async () => {
  const headings = 'Customer number,Name,Email'
  await venue.imported('a.csv', [headings, '1,Tom Varga,home@example.org', '2,Ida Varga,'])
  const later = [headings, '1,Tom Varga,', '2,Ida Varga,home@example.org']
  expect(await venue.imported('b.csv', later)).toMatchObject({ written: 1 })
  expect(
    (await broughtOf(venue, keyspace.user)).find(customer => customer.name === 'Ida Varga'),
  ).toMatchObject({
    notes: 'home@example.org',
  })
  expect(await venue.imported('c.csv', later)).toMatchObject({ written: 0 })
})

it('keeps the address of a customer whose later row has another town and no street, and notes that town', async () => {
  const sheet = (address: string) => ['Customer number,Name,Address,Town', `7,Fay Green,${address}`]
  await venue.imported('a.csv', sheet('6 Bell Ln,Ludlow'))
  await venue.imported('b.csv', sheet(',Hereford'))
  const { entries } = await venue.foyer.staff.imports.all({ kind: 'customers' })
  expect(entries).toContainEqual(expect.objectContaining({ address: '6 Bell Ln\nLudlow', notes: 'Hereford' }))
})

it('keeps two people separate when they share a surname and an email address', async () => {
  const people = (name: string, ...rows: string[]) =>
    venue.imported(name, ['Name,Email,Newsletter,Notes', ...rows])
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
  await venue.imported('c.csv', ['Order,Event,Row,Seat,Name,Email', ...sold])
  const users = await broughtOf(venue, keyspace.user)
  const named = (name: string) => users.find(user => user.name === name)
  expect(named('Ada Voss')).toMatchObject({ consents: { newsletter: { isGiven: true } } })
  expect([named('Ada Voss')?.notes, named('Cara Dunn')?.notes]).toEqual([undefined, undefined])
  expect(named('Max Voss')?.notes).toContain('Deceased')
  expect(named('Cara Dunn')?.consents).toEqual({ newsletter: expect.objectContaining({ isGiven: false }) })
  const buyers = await Promise.all(['K0', 'K1', 'K2'].map(async number => (await orderWith(number)).buyer))
  expect(buyers).toEqual(['Jean Voss', 'Mr B Voss', 'Ada Voss'].map(name => named(name)?.username))
})

it('keeps a buyer as long as an order could revert to her', async () => {
  for (const name of ['Nora Kemp', 'Otto Lind'])
    await venue.imported(`${name}.csv`, [
      'Order,Barcode,Name,Event,Row,Seat,Price',
      `K1,770001,${name},play,1,1,20`,
    ])
  expect((await venue.takenBack('Nora Kemp.csv')).stay).toContainEqual({
    name: 'Nora Kemp',
    why: 'awaits-order',
  })
  await venue.takenBack('Otto Lind.csv')
  expect(await broughtOf(venue, keyspace.user)).toMatchObject([
    { name: 'Nora Kemp', username: (await orderWith('K1')).buyer },
  ])
  await venue.takenBack('Nora Kemp.csv')
  expect(await broughtOf(venue, keyspace.user)).toEqual([])
})

it('does not revert an order to a buyer whose import was undone', async () => {
  await venue.imported('people.csv', ['Name,Email', 'Nora Kemp,kemp@example.org'])
  for (const name of ['Nora Kemp,kemp@example.org', 'Otto Lind,lind@example.org'])
    await venue.imported(`${name[0]}.csv`, [
      'Order,Barcode,Name,Email,Event,Row,Seat',
      `K1,770001,${name},play,1,1`,
    ])
  await venue.takenBack('people.csv')
  expect((await venue.takenBack('O.csv')).stay).toContainEqual(expect.objectContaining({ why: 'buyer-gone' }))
  expect(await broughtOf(venue, keyspace.user)).toMatchObject([
    { name: 'Otto Lind', username: (await orderWith('K1')).buyer },
  ])
})

it('transfers an order to another name at the same email address, only once', async () => {
  const sheet = (name: string) =>
    venue.imported(`${name}.csv`, ['Order,Name,Email,Event,Row,Seat', `K1,${name},home@example.org,play,1,1`])
  await sheet('David Dunn')
  expect(await sheet('D Dunn')).toMatchObject({ written: 0 })
  expect(await sheet('Zoe Marsh')).toMatchObject({ written: 1 })
  expect(await sheet('Zoe Marsh')).toMatchObject({ written: 0 })
  expect((await orderWith('Marsh')).elsewhere?.number).toBe('K1')
})

it('keeps a customer’s first email address when a later list has her second', async () => {
  await venue.imported('a.csv', [
    'Name,Email,Newsletter',
    'Orla Zajac,orla@example.org; work@example.org,yes',
  ])
  await venue.imported('b.csv', ['Name,Email,Newsletter', 'Orla Zajac,work@example.org,no'])
  expect(await broughtOf(venue, keyspace.user)).toMatchObject([
    { email: 'orla@example.org', consents: { newsletter: { isGiven: false } } },
  ])
})

it('gives the parts of a later file to a customer who was imported with whole texts, until that import is undone', async () => {
  const before = { name: 'Mary St John', address: '12 Lake Ave\nDuluth 55812\nMN' }
  await venue.imported('a.csv', ['Name,Address', `${before.name},"${before.address}"`])
  const later = [
    'First name,Last name,Address 1,City,State,Zip,Country',
    'Mary,St John,12 Lake Ave,Duluth,MN,55812,',
  ]
  await venue.foyer.keys.txn({ compare: [], success: [put(region.key(), region.encode(usualRegion('US')))] })
  expect(await venue.imported('b.csv', later)).toMatchObject({ written: 1 })
  expect(await venue.imported('c.csv', later)).toMatchObject({ written: 0 })
  expect(await broughtOf(venue, keyspace.user)).toMatchObject([
    { nameParts: { last: 'St John' }, address: '12 Lake Ave\nDuluth, MN 55812', addressState: 'MN' },
  ])
  await venue.takenBack('b.csv')
  const [undone] = await broughtOf(venue, keyspace.user)
  expect([undone, undone?.nameParts, undone?.addressState]).toMatchObject([before, undefined, undefined])
})
