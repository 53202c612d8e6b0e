import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { markOf } from '#shared/drawers/shift'
import { exportWordsIn } from '#shared/languages/all'
import type { Order } from '#shared/orders/order'
import { usualAccounts } from '#shared/reports/accounts'
import { layouts } from '#shared/reports/book-files'
import type { ReportFilter } from '#shared/reports/contract'
import { totalsByAccount } from '#shared/reports/journal'
import { lastDayOf, monthOf } from '#shared/reports/months'
import { checkFigures } from '../../../checks/report-check'
import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { card, on, openBooks, placesOf, step } from '../../../tools/testing/books-venue'
import { answerOf } from '../../../tools/testing/cli'
import {
  closeWith,
  drawersWhen,
  openShift,
  sellFor,
  settlementAt,
  startDrawerVenue,
} from '../../../tools/testing/drawer-venue'
import { quietLog } from '../../../tools/testing/log'
import { cash } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { keyspace } from '../../keyspace'
import { withCopyNow } from '../read-now'
import { readReports } from './read'

const { eventId } = smallVenue

/** Checks the first lines, totals and liabilities that the accounting page asks for against the whole journal. */
async function expectShortJournalToAgree(keys: Connection, filter: ReportFilter) {
  const questions = [filter, { ...filter, mostRows: 3 }].map(own => ({
    names: ['journal' as const, 'owed' as const],
    filter: own,
  }))
  const pages = await withCopyNow(keys, quietLog, ({ store }) => readReports(store, questions, Date.now()))
  const [journal, owed, shortJournal, shortOwed] = pages.flatMap(({ reports }) => reports)
  const rows = journal?.rows ?? []
  const byAccount = (some: typeof rows) =>
    totalsByAccount(some, {
      chart: { numbers: usualAccounts, titles: {}, noTaxName: '' },
      currency: 'EUR',
      books: exportWordsIn('en'),
    })
  expect(rows.length).toBeGreaterThan(3)
  expect(shortJournal?.rows).toEqual(rows.slice(0, 3))
  expect(shortJournal?.whole?.count).toBe(rows.length)
  expect(byAccount(shortJournal?.whole?.totals ?? [])).toEqual(byAccount(rows))
  expect(shortOwed).toEqual(owed)
}

it('defers a ticket’s revenue until its performance, but recognises its fee and any amount retained from a refund immediately', async () => {
  await using venue = await openBooks()
  const { page } = venue
  const { selling } = await page.settings.read()
  const fee = { name: 'Fee', perTicketMinor: 1_00, currency: 'EUR' }
  await page.settings.setSelling({
    seen: selling,
    wanted: { ...selling, fee, tax: { name: 'VAT', basisPoints: 700 } },
  })
  await expect.poll(async () => (await page.system.welcome()).charges.fee).toBeDefined()
  const { order } = await page.selling.commit({ ...(await venue.basket(4)), payments: card(64_00) })
  const [early, moved, late] = placesOf(order, 3).map(place => [place])

  venue.passDays(1)
  await page.orders.refund({ ...on(order), places: early ?? [], amountMinor: 10_00, to: { method: 'card' } })
  await page.orders.paidBack(on(order))
  const { basketId } = await venue.basket(1, 'encore')
  await page.orders.exchange({
    ...on(order),
    from: moved ?? [],
    basketId,
    payments: [],
    to: { method: 'card' },
  })
  venue.passDays(2)
  await page.orders.refund({ ...on(order), places: late ?? [], amountMinor: 15_00, to: { method: 'card' } })
  await page.orders.paidBack(on(order))
  await venue.schedule('encore', 4)

  expect(await venue.booked(0, 1, 2, 3, 5, 7)).toEqual([
    { card: 64_00, 'ticketsOwed 700': -60_00, 'fees 700': -4_00 },
    { card: -10_00, 'ticketsOwed 700': 15_00, 'tickets 700': -5_00 },
    { 'ticketsOwed 700': 30_00, 'tickets 700': -30_00 },
    // A refund after the performance reverses the recognised revenue.
    { card: -15_00, 'tickets 700': 15_00 },
    // The encore was postponed by two days.
    {},
    { 'ticketsOwed 700': 15_00, 'tickets 700': -15_00 },
  ])
  const journal = await venue.books(read => read('journal', 1))
  expect(journal.filter(row => row[1] === 'ticketsOwed').map(row => row.slice(3, 6))).toEqual([
    [-15_00, 'exchange', `encore, ${venue.days[7]}`],
    [15_00, 'exchange', `${eventId}, ${venue.days[2]}`],
    [15_00, 'refund', eventId],
  ])
  const owed = await venue.owed(0, 1, 2, 6, 7)
  expect(owed.map(([tickets]) => tickets)).toEqual([60_00, 45_00, 15_00, 15_00, 0])
})

it('treats gift cards, deposits and a cancelled event’s takings as liabilities, and posts an invoice when it is paid', async () => {
  await using venue = await openBooks()
  const { page } = venue
  const article = { articleId: 'book', name: 'Programme', priceMinor: 5_00, currency: 'EUR' }
  await page.codes.setArticle({
    ...step(),
    article: { ...article, tax: { name: 'VAT', basisPoints: 1_900 } },
  })
  await page.codes.issueGift({ ...step(), code: 'PRIZE', amountMinor: 20_00, currency: 'EUR' })
  const goods = [
    { kind: 'gift', code: 'SOLD', priceMinor: 50_00 },
    { kind: 'article', articleId: 'book', priceMinor: 5_00 },
  ] as const
  await page.selling.sellGoods({
    orderId: newId(),
    goods: [...goods],
    currency: 'EUR',
    payments: cash(55_00),
  })
  const until = `${venue.day(2)}T12:00:00.000Z`
  const reserve = async () => (await page.selling.reserve({ ...(await venue.basket(2)), until })).order
  const [collected, dropped] = [await reserve(), await reserve()]
  for (const order of [collected, dropped])
    await page.orders.deposit({ ...on(order), payments: [{ method: 'transfer', amountMinor: 10_00 }] })
  const to = { name: 'The School', street: '1 Hill Road', postalCode: '1000', city: 'Lisbon', country: 'PT' }
  const invoiced = await page.selling.invoice({ ...(await venue.basket(3)), to, dueAt: until })

  venue.passDays(1)
  await page.codes.cancelGift({ ...step(), code: 'PRIZE' })
  await page.orders.collect({ ...on(collected), payments: cash(20_00) })
  await page.orders.releaseReservation(on(dropped))
  await page.orders.collect({ ...on(invoiced.order), payments: [{ method: 'transfer', amountMinor: 45_00 }] })
  const payments = [{ method: 'gift' as const, code: 'SOLD', amountMinor: 20_00 }, ...card(10_00)]
  const { order } = await page.selling.commit({ ...(await venue.basket(2, 'encore')), payments })

  venue.passDays(2)
  await page.events.cancel({ eventId: 'encore' })
  await expect.poll(async () => (await page.orders.get({ orderId: order.orderId })).refunds).toHaveLength(2)
  venue.passDays(1)
  for (const own of [order, dropped]) await page.orders.paidBack(on(own))

  expect(await venue.booked(0, 1, 2, 3, 4, 5)).toEqual([
    {
      cash: 55_00,
      bank: 20_00,
      giftsOwed: -70_00,
      deposits: -20_00,
      'articles 1900': -5_00,
      giftsIssued: 20_00,
    },
    {
      cash: 20_00,
      bank: 45_00,
      card: 10_00,
      giftsIssued: -20_00,
      ticketsOwed: -105_00,
      giftsOwed: 40_00,
      deposits: 20_00,
      dueBack: -10_00,
    },
    { ticketsOwed: 75_00, tickets: -75_00 },
    { ticketsOwed: 30_00, giftsOwed: -20_00, dueBack: -10_00 },
    { bank: -10_00, card: -10_00, dueBack: 20_00 },
    {},
  ])
  expect(await venue.owed(0, 1, 3, 4)).toEqual([
    [0, 70_00, 20_00, 0],
    [105_00, 30_00, 0, 10_00],
    [0, 50_00, 0, 20_00],
    [0, 50_00, 0, 0],
  ])
  expect(await page.codes.giftsOwed({})).toEqual({ owedMinor: { EUR: 50_00 } })
  await venue.books(async read => {
    expect(await read('by-method', 0)).toEqual([
      ['cash', 1, 55_00, 0, 55_00],
      ['transfer', 2, 20_00, 0, 20_00],
    ])
    const received = await read('received', 1)
    expect(received.at(-1)).toEqual(['gift', 1, 0, 0, 0, 20_00])
    const inDrawerAndBank = (await read('bookings', 1)).filter(([, account]) =>
      ['cash', 'card', 'bank'].includes(String(account)),
    )
    expect(received.reduce((sum, row) => sum + Number(row[4]), 0)).toBe(
      inDrawerAndBank.reduce((sum, row) => sum + Number(row[3]), 0),
    )
    expect(await read('by-goods', 0)).toEqual([
      ['gift-cards', 1, 50_00, 0, 50_00],
      ['deposits', null, 20_00, 0, 20_00],
      ['Programme', 1, 5_00, 0, 5_00],
    ])
    expect(await read('by-event', 0)).toEqual([])
  })
})

it('posts cash movements and differences, so that the accounts match the counted cash', async () => {
  await using venue = await openBooks({ needsShifts: true })
  const { page } = venue
  const move = (kind: 'from-bank' | 'petty-cash' | 'bank-bag', amountMinor: number, more = {}) =>
    page.drawers.move({ ...step(), kind, amountMinor, currency: 'EUR', reason: 'Flowers', ...more })
  await move('from-bank', 300_00)
  const shift = await openShift(page, 1, 100_00)
  await sellFor(page, 'cash', 3)
  const paidByCard = await sellFor(page, 'cash')
  await move('petty-cash', 8_00, { shift })
  const wrong = await move('petty-cash', 9_00, { shift })
  await page.drawers.reverse({ ...step(), ...wrong })
  await closeWith(page, shift, 135_00)
  const ofCash = { cash: 100_00, safe: 235_00, transit: -300_00, pettyCash: 8_00, ticketsOwed: -60_00 }
  expect(await venue.booked(0)).toEqual([{ ...ofCash, differences: 17_00 }])

  const paymentId = paidByCard.payments[0]?.paymentId ?? ''
  await page.orders.correctPayment({ ...on(paidByCard), paymentId, method: 'card' })
  venue.passDays(1)
  await drawersWhen(page, ({ today }) => today === venue.days[1])
  await move('bank-bag', 200_00)
  const { drawers } = await drawersWhen(page, () => true)
  await closeWith(page, markOf(drawers[0]?.shift ?? shift), 34_00)
  expect(await venue.booked(0, 1)).toEqual([
    { ...ofCash, card: 15_00, differences: 2_00 },
    { safe: -201_00, transit: 200_00, differences: 1_00 },
  ])
  await venue.books(async read => {
    expect((await read('bookings', 0)).map(row => row.slice(-2))).toContainEqual([
      'reversal',
      `#${wrong.number + 1} (#${wrong.number}) Flowers`,
    ])
    expect(await read('safe', 0)).toEqual([[235_00, 34_00, 0]])
    expect(await read('safe', 1)).toEqual([[34_00, 34_00, -1_00]])
    expect((await read('by-shift', 0)).map(([number, , , ...taken]) => [number, ...taken])).toEqual([
      [shift.number, 'card', 15_00],
      [shift.number, 'cash', 45_00],
    ])
  })
})

it('counts a card payment confirmed after the end of day on its shift’s day, and a stray charge as a refund due', async () => {
  await using venue = await openBooks({ needsShifts: true })
  const { page } = venue
  await openShift(page, 1, 0)
  const begin = async () =>
    (await page.selling.beginPayment({ ...(await venue.basket(1)), payments: card(15_00) })).order
  const [late, stray] = [await begin(), await begin()]
  const answer = (order: Order, outcome: 'charged' | 'refund-due') =>
    page.orders.settlePayment({
      ...on(order),
      paymentId: order.payments[0]?.paymentId ?? '',
      by: 'device',
      outcome,
    })
  await answer(stray, 'refund-due')
  venue.passDays(1)
  await drawersWhen(page, ({ today }) => today === venue.days[1])
  await answer(late, 'charged')
  await page.orders.paidBack(on(stray))

  await venue.books(async read => {
    for (const name of ['by-day', 'by-method', 'by-hour', 'load'] as const)
      expect([(await read(name, 0)).length, (await read(name, 1)).length], name).toEqual([1, 0])
  })
  expect(await venue.booked(0, 1)).toEqual([
    { card: 30_00, ticketsOwed: -15_00, dueBack: -15_00 },
    { card: -15_00, dueBack: 15_00 },
  ])
})

it('holds the first of two card payments as a deposit until the second completes the sale on the next day', async () => {
  await using venue = await openBooks()
  const { page } = venue
  const payments = [...card(10_00), ...card(5_00)]
  const { order } = await page.selling.beginPayment({ ...(await venue.basket(1)), payments })
  const charge = (n: number) =>
    page.orders.settlePayment({
      ...on(order),
      paymentId: order.payments[n]?.paymentId ?? '',
      by: 'device',
      outcome: 'charged',
    })
  await charge(0)
  venue.passDays(1)
  await drawersWhen(page, ({ today }) => today === venue.days[1])
  await charge(1)

  expect(await venue.booked(0, 1)).toEqual([
    { card: 10_00, deposits: -10_00 },
    { card: 5_00, deposits: 10_00, ticketsOwed: -15_00 },
  ])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('saves the venue’s account names, and rejects an empty name or one that a colleague has changed', async () => {
  await using venue = await startDrawerVenue()
  const { reports } = (await venue.start()).manager
  const seen = await reports.accounts({})
  expect(seen.numbers).toEqual(usualAccounts)
  const name = (overrides: object) =>
    reports.setAccounts({ seen, wanted: { ...seen, numbers: { ...seen.numbers, ...overrides } } })
  await name({ tickets: '8300' })
  await name({ cash: ' Till ' })
  await expect(name({ tickets: '8400' })).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
  await expect(name({ fees: ' ' })).rejects.toThrow()
  const named = { titles: { tax: 'VAT control' }, noTaxName: 'No VAT' }
  await reports.setAccounts({ seen, wanted: { ...seen, ...named } })
  expect(await reports.accounts({})).toEqual({
    ...named,
    numbers: { ...usualAccounts, tickets: '8300', cash: 'Till' },
  })
})

it('never changes a closed December, and posts later changes in January', async () => {
  await using venue = await openBooks({ needsShifts: true })
  const { page, keys } = venue
  const reach = async (day: string) => {
    venue.passDays((Date.parse(day) - Date.parse(venue.day())) / 86_400_000)
    await drawersWhen(page, ({ today }) => today === day)
  }
  const eve = `${Number(venue.day().slice(0, 4)) + 1}-12-31`
  const [december, january] = [monthOf(eve), monthOf(lastDayOf(eve, 1))]
  await reach(eve)
  await page.settings.confirmDate({
    ...step(),
    shownAt: new Date(Date.parse(eve) + 12 * 3_600_000).toISOString(),
  })
  for (const id of [eventId, 'encore']) await venue.schedule(id, 0)
  const { selling } = await page.settings.read()
  const rules = { correctWithinMs: 9 * 86_400_000, tax: { name: 'VAT', basisPoints: 2_000 } }
  await page.settings.setSelling({ seen: selling, wanted: { ...selling, ...rules } })
  await expect.poll(async () => (await page.system.welcome()).charges.tax).toBeDefined()
  const shift = await openShift(page, 1, 0)
  const misbooked = await sellFor(page, 'cash')
  await page.reports.settle({ ...(await settlementAt(page, 1)), paidBy: 'transfer' })
  const { order } = await page.selling.commit({ ...(await venue.basket(2, 'encore')), payments: card(30_00) })
  await page.codes.issueGift({ ...step(), code: 'PRIZE', amountMinor: 20_00, currency: 'CHF' })
  await expect(page.reports.closeMonth({ month: december })).rejects.toMatchObject({ code: 'MONTH_NOT_OVER' })

  const where = ['--endpoints', venue.endpoint, '--namespace', keys.namespace]
  const file = async (month: string, layout = 'journal', currency = 'EUR') => {
    const flags = `--from ${month}-01 --until ${lastDayOf(month)} --layout ${layout} --currency ${currency}`
    return (await answerOf(['bookings', ...flags.split(' '), ...where])).out.join('\n')
  }
  const ofDecember = () =>
    Promise.all([...layouts.map(layout => file(december, layout)), file(december, 'journal', 'CHF')])
  const sent = await ofDecember()
  expect(sent[0]).toContain(
    `BO-${eve.replaceAll('-', '')}-EUR,${eve},4000,Tickets earned,Sale: encore,20,-25.00,-5.00,-30.00`,
  )
  expect(sent[0]).toContain(`: ${eventId}, #1"`)
  expect(sent.at(-1)).toContain('-20.00')
  await reach(`${january}-02`)
  await Promise.all([1, 2].map(() => page.reports.closeMonth({ month: december })))

  await closeWith(page, shift, 1_00)
  await page.orders.correctPayment({
    ...on(misbooked),
    paymentId: misbooked.payments[0]?.paymentId ?? '',
    method: 'card',
  })
  await venue.schedule(eventId, 40)
  await page.events.cancel({ eventId: 'encore' })
  await expect.poll(async () => (await page.orders.get({ orderId: order.orderId })).refunds).toHaveLength(1)
  expect(await ofDecember()).toEqual(sent)
  const corrected = await file(january)
  for (const line of [
    `-C,${january}-01,1300,Card payments,Correction of ${eve}. Sale,,15.00,0.00,15.00`,
    `later performances,Correction of ${eve}. Sale: ${eventId},20,-12.50,-2.50,-15.00`,
    `Correction of ${eve}. Cash differences: Z 1,,-1.00`,
    `${january}-02,4000,Tickets earned,"Cancellation: encore, ${eve}",20,25.00,5.00,30.00`,
  ])
    expect(corrected).toContain(line)
  for (const from of ['2000-01-01', `${january}-01`])
    await expectShortJournalToAgree(keys, { from, until: lastDayOf(january), currency: 'EUR' })

  // Corrections in a month that has since been closed are not posted again, and a rename is not a correction.
  await reach(lastDayOf(eve, 2))
  await page.reports.closeMonth({ month: january })
  const kv = await keys.get(keyspace.event.key('encore'))
  if (kv)
    await keys.txn({
      compare: [],
      success: [put(kv.key, keyspace.event.encode({ ...keyspace.event.read(kv), name: 'Other' }))],
    })
  expect(await file(january)).toBe(corrected)
  expect(await file(monthOf(venue.day()))).not.toContain('Correction')
  expect((await checkFigures(keys, quietLog)).differences).toEqual([])
}, 180_000)
