import PostalMime from 'postal-mime'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Renewed } from '#shared/seasons/contract'
import { refusalOf, startFoyer } from '../../tools/testing/foyer'
import { stepOn } from '../../tools/testing/goods-venue'
import { account } from '../../tools/testing/mail-server'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { datesOf, holdSingle, openDates, openPackage, packagePrices } from '../../tools/testing/season-venue'
import { cash, newSale } from '../../tools/testing/terminal'

const [old, next] = [datesOf('old'), datesOf('next')]
const hourMs = 3_600_000
const inAnHour = () => new Date(Date.now() + hourMs).toISOString()

it('reserves last season’s seats for their owners, and puts seats not paid for by the deadline on sale', async () => {
  using provider = await startProvider()
  await using foyer = await startFoyer(keys => openDates(keys, [...old, ...next]))
  const { staff } = foyer
  const last = await openPackage(staff, 'old', old)
  for (const name of ['ada', 'ben', 'cleo', 'dora', 'double', 'eve', 'fay'])
    await staff.customers.create({
      username: name,
      name,
      ...(name !== 'ben' && { email: `${name}@example.test` }),
    })
  await last.sell(last.requestOf(0, ['adult', 'child']), { buyer: 'ada', isOnCard: true })
  await last.sell(last.requestOf(2), { buyer: 'ben' })
  await last.sell(last.requestOf(3), { buyer: 'double' })
  await last.sell(last.requestOf(4), { buyer: 'dora' })
  await last.sell(last.requestOf(5))
  await last.sell(last.requestOf(12), { buyer: 'eve' })
  await staff.customerRecords.merge({ username: 'double', into: 'cleo' })
  await staff.customerRecords.erase({ operationId: newId(), username: 'dora' })
  await staff.mail.setServer({ operationId: newId(), server: provider.settings, password: account.password })
  const now = await openPackage(staff, 'next', next, { follows: 'old' })
  // A newcomer has Eve's seat, and Ben's is taken on one night.
  await now.sell(now.requestOf(12), { buyer: 'fay' })
  await holdSingle(staff, 'next-2', 2)

  const renew = () => staff.seasons.renew({ packageId: 'next', until: inAnHour() })
  const foreseen = await staff.seasons.foresee({ packageId: 'next' })
  const done = await renew()
  const told = ({ held, owners, moved, unwritten, notRenewed }: Renewed) => [
    held,
    owners,
    ...[moved, unwritten, notRenewed].map(those => those.map(({ name }) => name).sort()),
  ]
  expect(told(foreseen)).toEqual(told(done))
  expect(done).toMatchObject({ held: 4, moved: [{ name: 'ben' }], owners: 3, unwritten: [{ name: 'ben' }] })
  expect(done.notRenewed.map(subscriber => `${subscriber.name} ${subscriber.why}`).sort()).toEqual([
    'eve no-seats',
    'undefined no-name',
    'undefined no-name',
  ])
  expect(await renew()).toMatchObject({ held: 0, extended: 3 })
  const orderOf = async (name: string) => {
    const { subscribers } = await staff.seasons.subscribers({ packageId: 'next' })
    return staff.orders.get({
      orderId: subscribers.find(subscriber => subscriber.name === name)?.orderId ?? '',
    })
  }
  const [ada, ben] = [await orderOf('ada'), await orderOf('ben')]
  expect(
    ben.lines.map(({ slot }) => slot),
    'the odd night spares his neighbours’ seats',
  ).toEqual([2, 8, 2])
  expect(ada).toMatchObject({ status: 'reserved', totalMinor: 110_00 })
  expect(ada.lines[0]?.season?.card).toBe(1)
  const letter = () => provider.taken.find(({ to }) => to === 'ada@example.test')?.source
  await expect.poll(letter, { timeout: 30_000 }).toBeDefined()
  expect((await PostalMime.parse(letter() ?? '')).text).toMatch(/holding your seats for next.*€110.00/s)

  await staff.customers.create({ username: 'adah', name: 'ada', email: 'other@example.test' })
  await staff.customerRecords.merge({ username: 'ada', into: 'adah' })
  const mails = await staff.mail.ofOrder({ orderId: ada.orderId })
  expect(JSON.stringify((await mails.next()).value)).not.toContain('other@')
  await mails.return(undefined)
  await staff.orders.collect({ ...stepOn(ada), payments: cash(110_00) })
  const figures = async () => (await staff.seasons.subscribers({ packageId: 'next' })).figures
  expect(await figures()).toEqual({
    sold: 3,
    renewed: 2,
    new: 1,
    waiting: 2,
    lost: 3,
    salesMinor: 180_00,
    openMinor: 140_00,
  })
  await staff.orders.releaseReservation(stepOn(await orderOf('cleo')))
  foyer.pass(2 * hourMs)
  await expect.poll(figures, { timeout: 30_000 }).toMatchObject({ sold: 3, waiting: 0, lost: 5 })
  const { subscribers } = await staff.seasons.subscribers({ packageId: 'next' })
  expect(subscribers.flatMap(({ name, offer }) => (name && offer ? `${name} ${offer}` : []))).toEqual([
    'ben missed',
    'cleo made',
    'eve not-made',
  ])
  await holdSingle(staff, 'next-1', 3)
  const later = await staff.seasons.renew({
    packageId: 'next',
    until: new Date(Date.now() + 9 * hourMs).toISOString(),
  })
  expect(later.notRenewed.filter(({ why }) => why === 'declined')).toMatchObject([{ name: 'cleo' }])
  expect(await orderOf('ben'), 'who missed the deadline gets a second offer').toMatchObject({
    status: 'reserved',
  })
  expect((await staff.seasons.subscribers({ packageId: 'next' })).before).toMatchObject({ sold: 7, new: 7 })
  expect(await refusalOf(staff.seasons.remove({ packageId: 'next' }))).toMatchObject({ reason: 'in-use' })
}, 90_000)

it('keeps a subscriber’s own seat and the counts through a cancelled date, an erasure and an undone merge, and has one deadline', async () => {
  await using foyer = await startFoyer(keys => openDates(keys, [...old, ...next]))
  const { staff } = foyer
  const last = await openPackage(staff, 'old', old)
  for (const [slot, name] of ['ada', 'dan', 'daniel'].entries()) {
    await staff.customers.create({ username: name, name })
    await last.sell(last.requestOf(slot), { buyer: name })
  }
  await staff.customerRecords.merge({ username: 'daniel', into: 'dan' })
  await openPackage(staff, 'next', next, { follows: 'old' })
  await holdSingle(staff, 'next-1', 0)
  const renew = (hours: number) =>
    staff.seasons.renew({ packageId: 'next', until: new Date(Date.now() + hours * hourMs).toISOString() })
  expect(await refusalOf(renew(8 * 24))).toMatchObject({ reason: 'late-deadline' })
  await renew(5)
  expect(await refusalOf(renew(2))).toMatchObject({ reason: 'earlier-deadline' })
  await staff.customerRecords.split({ username: 'daniel' })
  expect(await renew(6)).toMatchObject({ held: 0, notRenewed: [] })

  const read = () => staff.seasons.subscribers({ packageId: 'next' })
  const ada = async () => (await read()).subscribers.find(subscriber => subscriber.name === 'ada')
  expect((await read()).subscribers.find(subscriber => subscriber.name === 'dan')).toMatchObject({
    seatsOf: 'daniel',
  })
  const order = () => ada().then(subscriber => staff.orders.get({ orderId: subscriber?.orderId ?? '' }))
  await staff.events.cancel({ eventId: 'next-2' })
  await expect.poll(async () => (await order()).lines.length).toBe(2)
  expect(await ada()).toMatchObject({ seats: ['Stalls, Row 1, seat 1'], otherSeats: [expect.anything()] })
  await staff.orders.collect({ ...stepOn(await order()), payments: cash((await order()).totalMinor) })
  await staff.customerRecords.erase({ operationId: newId(), username: 'ada' })
  expect((await read()).figures).toMatchObject({ renewed: 1, new: 0, waiting: 2, lost: 0 })
}, 60_000)

it('lists owners who have already bought fewer seats, and shows the seat that a subscriber has given up', async () => {
  await using foyer = await startFoyer(keys => openDates(keys, [...old, ...next]))
  const { staff } = foyer
  const last = await openPackage(staff, 'old', old)
  for (const [n, name] of ['ada', 'carl'].entries()) {
    await staff.customers.create({ username: name, name })
    await last.sell(last.requestOf(6 * n, ['adult', 'adult']), { buyer: name })
  }
  const now = await openPackage(staff, 'next', next, { follows: 'old' })
  await now.sell(now.requestOf(15), { buyer: 'carl' })
  expect((await staff.seasons.renew({ packageId: 'next', until: inAnHour() })).notRenewed).toMatchObject([
    { name: 'carl', why: 'bought' },
  ])
  const ada = async () =>
    (await staff.seasons.subscribers({ packageId: 'next' })).subscribers.filter(
      subscriber => subscriber.name === 'ada',
    )
  const order = await staff.orders.get({ orderId: (await ada())[0]?.orderId ?? '' })
  const without = next.map(eventId => ({ eventId, areaId: 'stalls', slot: 0 }))
  await staff.orders.changeReservation({ ...stepOn(order), without })
  expect((await ada()).map(({ state, seats }) => `${state} ${seats}`)).toEqual([
    'waiting Stalls, Row 1, seat 2',
    'lost Stalls, Row 1, seat 1',
  ])
  foyer.pass(2 * hourMs)
  const offers = async () => (await ada()).map(({ offer, seats }) => `${offer} ${seats}`).sort()
  await expect
    .poll(offers, { timeout: 30_000 })
    .toEqual(['made Stalls, Row 1, seat 1', 'missed Stalls, Row 1, seat 2'])
  await expect.poll(async () => (await staff.seasons.foresee({ packageId: 'next' })).held).toBe(1)
  const until = new Date(Date.now() + 9 * hourMs).toISOString()
  expect(await staff.seasons.renew({ packageId: 'next', until })).toMatchObject({ held: 1 })
}, 60_000)

it('offers a missed seat again to a subscriber who paid for their other seat or was merged, and leaves a deposit alone', async () => {
  await using foyer = await startFoyer(keys => openDates(keys, [...old, ...next]))
  const { staff } = foyer
  const last = await openPackage(staff, 'old', old)
  for (const name of ['ada', 'ben', 'cleo', 'dora']) await staff.customers.create({ username: name, name })
  await last.sell(last.requestOf(0, ['adult', 'adult']), { buyer: 'ada' })
  await last.sell(last.requestOf(8), { buyer: 'cleo', isOnCard: true })
  await last.sell(last.requestOf(9), { buyer: 'dora' })
  await last.sell(last.requestOf(6), { buyer: 'ben' })
  await openPackage(staff, 'next', next, { follows: 'old' })
  await staff.seasons.renew({ packageId: 'next', until: inAnHour() })
  const read = () => staff.seasons.subscribers({ packageId: 'next' })
  const [ada = '', ben = ''] = (await read()).subscribers.map(subscriber => subscriber.orderId)
  const [places, orderId] = [next.map(eventId => ({ eventId, areaId: 'stalls', slot: 0 })), newId()]
  await staff.orders.splitReservation({ orderId: ada, places, newOrderId: orderId })
  await staff.orders.collect({ orderId, operationId: newId(), payments: cash(70_00) })
  await staff.orders.deposit({ orderId: ben, operationId: newId(), payments: cash(10_00) })
  await staff.customerRecords.merge({ username: 'dora', into: 'cleo' })
  foyer.pass(2 * hourMs)
  await expect.poll(async () => (await read()).figures.lost, { timeout: 30_000 }).toBe(3)
  await expect.poll(async () => (await staff.seasons.foresee({ packageId: 'next' })).held).toBe(3)
  const until = new Date(Date.now() + 9 * hourMs).toISOString()
  expect(await staff.seasons.renew({ packageId: 'next', until })).toMatchObject({ held: 3, extended: 0 })
  const cleo = (await read()).subscribers.find(subscriber => subscriber.name === 'cleo')
  const { lines } = await staff.orders.get({ orderId: cleo?.orderId ?? '' })
  expect(new Set(lines.map(line => `${line.slot} ${line.season?.card}`))).toEqual(
    new Set(['8 1', '9 undefined']),
  )
}, 60_000)

it('renews a season ticket that is invoiced or was bought since, and reports one that is only reserved', async () => {
  await using foyer = await startFoyer(keys => openDates(keys, [...old, ...next]))
  const { staff } = foyer
  const last = await openPackage(staff, 'old', old)
  await last.invoice(
    last.requestOf(0),
    (await staff.customers.create({ username: 'otto', name: 'Otto' })).username,
  )
  const sale = newSale()
  await staff.seasons.hold({ ...last.requestOf(1), ...sale, isOnCard: false })
  await staff.selling.reserve({ ...sale, customerName: 'Petra', until: inAnHour() })
  await openPackage(staff, 'next', next, { follows: 'old' })
  expect(await staff.seasons.renew({ packageId: 'next', until: inAnHour() })).toMatchObject({
    held: 1,
    unwritten: [{ name: 'Otto' }],
    notRenewed: [{ name: 'Petra', why: 'unpaid' }],
  })
  await last.sell(last.requestOf(8), { buyer: 'otto' })
  expect((await staff.seasons.subscribers({ packageId: 'next' })).subscribers).toMatchObject([
    { state: 'waiting' },
    { state: 'lost', offer: 'not-made' },
  ])
  expect(await staff.seasons.renew({ packageId: 'next', until: inAnHour() })).toMatchObject({ held: 1 })
}, 60_000)

it('renews the seat of a duplicate without a reservation, after it is merged into a subscriber who has one', async () => {
  await using foyer = await startFoyer(keys => openDates(keys, [...old, ...next]))
  const { staff } = foyer
  const last = await openPackage(staff, 'old', old)
  for (const name of ['brid', 'double']) await staff.customers.create({ username: name, name })
  await last.sell(last.requestOf(0), { buyer: 'brid' })
  await last.sell(last.requestOf(8, ['child']), { buyer: 'double' })
  const { terms } = await openPackage(staff, 'next', next, {
    follows: 'old',
    prices: packagePrices.slice(0, 1),
  })
  const renew = () => staff.seasons.renew({ packageId: 'next', until: inAnHour() })
  expect(await renew()).toMatchObject({ held: 1, notRenewed: [{ name: 'double', why: 'no-price' }] })
  await staff.customerRecords.merge({ username: 'double', into: 'brid' })
  await staff.seasons.set({
    operationId: newId(),
    packageId: 'next',
    seen: terms,
    wanted: { ...terms, prices: packagePrices },
  })
  expect(await renew()).toMatchObject({ held: 1, notRenewed: [] })
}, 60_000)
