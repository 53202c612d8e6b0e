import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { withEventsNow } from '../../data/replica'
import { quietLog as log } from '../../tools/testing/log'
import { notifyingVenue } from '../../tools/testing/notifying'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { makeApiKey } from '../api/keys'
import { readEvent } from '../cancelling/parts'
import { addressOfOrder, sendOrder } from '../mail'
import { mailWrites } from '../mail/outbox'
import { createMail } from '../mail/service'
import { ended } from '../mail/store'
import { hourMs } from './cause'

const {
  venue,
  tills,
  clock,
  write,
  person,
  hold,
  sell,
  refund,
  pass,
  fromNow,
  step,
  look,
  letters,
  notifierOf,
  serviceOf,
} = notifyingVenue()
const { eventId, hall } = smallVenue
const dayMs = 24 * hourMs
const shop = () => ({ ...tills.north.seller, username: 'api:shop', callId: newId() })
async function giveShopKey() {
  const request = { keyId: newId(), name: 'shop', task: 'sell' as const, perMinute: 600 }
  await makeApiKey(tills.north, tills.north.seller, request, async revision => {
    await Promise.all([tills.north, tills.south].map(({ replica }) => replica.reached(revision)))
  })
}
const eventNow = () => readEvent(tills.north, eventId)

/** Makes a sale without a customer record, and records that the tickets were emailed. */
async function walkUp(
  slot: number,
  address = 'walk@example.org',
  state: 'sent' | 'bounced' = 'sent',
): Promise<Order> {
  const order = await sell(slot)
  await sendOrder(tills.north, tills.north.seller, { ...step(order), address })
  for (const mail of (await venue.all(keyspace.mail.prefix(order.orderId))).map(keyspace.mail.read))
    await write(...mailWrites(mail, ended(mail, state, clock.now())))
  return order
}

async function cancel() {
  await tills.north.events.cancel(tills.north.seller, { eventId })
  await expect.poll(async () => (await eventNow()).cancellation?.done).toBe(true)
}

const postpone = async (days: number) =>
  tills.north.cancelling.postpone(tills.north.seller, {
    eventId,
    seenStart: (await eventNow()).start,
    start: fromNow(days * dayMs),
  })

/** The emails that result when two tills start and run the notifier concurrently. */
async function mailed() {
  await look(notifierOf(tills.north), notifierOf(tills.south))
  return letters()
}

async function calendarIn(letter: Awaited<ReturnType<typeof letters>>[number] | undefined) {
  const [file] = (await letter?.attachments?.()) ?? []
  return Buffer.from(file?.base64 ?? '', 'base64').toString()
}

it('notifies each address once of a cancellation, with each order’s amount and what to do', async () => {
  const { selling, seller } = tills.north
  const orders = [await walkUp(0), await walkUp(1, 'Walk@example.org')]
  await walkUp(2, 'wrong@example.org', 'bounced')
  await walkUp(3, 'ada@example.org')
  await selling.reserve(seller, { ...(await hold(4)), buyer: 'ada', until: fromNow(3 * dayMs) })
  await cancel()
  const [ada, walk, ...more] = await mailed()
  expect([ada?.to, walk?.to, ...more]).toEqual(['ada@example.org', 'walk@example.org'])
  for (const { number } of orders)
    expect(walk?.text).toContain(`You are due a refund of €40.00 for order ${number}.`)
  expect(walk?.text.match(/a refund to your original payment method/g)).toHaveLength(1)
  expect(walk?.stop).toBeUndefined()
  expect(walk?.mail.neededBy).toBe((await eventNow()).start)
  expect(walk?.mail.notAfter).toBeUndefined()
  expect(await calendarIn(walk)).toMatch(/SEQUENCE:1.*STATUS:CANCELLED/s)
  expect(ada?.text).toMatch(/due a refund of €40.00.*you have not been charged/s)
})

it('refers a shop’s customer to the shop', async () => {
  const { selling } = tills.north
  await giveShopKey()
  const payments = [{ method: 'card' as const, amountMinor: hall.adultMinor }]
  await selling.commit(shop(), { ...(await hold(0)), buyer: 'ada', payments })
  for (const act of [() => postpone(9), cancel]) {
    await act()
    const [letter, ...more] = await mailed()
    expect(letter?.text).toMatch(/€40.00.*the online shop where you paid/s)
    expect(letter?.text).not.toContain('box office')
    expect(more).toEqual([])
  }
})

it('notifies an unconfirmed address only about orders from the shop that registered it', async () => {
  const signedUp = (name: string, by: string) =>
    person(name, { email: undefined, unconfirmed: { email: `${name}@example.org`, by } })
  await write(signedUp('sam', 'api:shop'), signedUp('eve', 'api:other'))
  const reserved = async (slot: number, buyer: string) =>
    (await tills.north.selling.reserve(shop(), { ...(await hold(slot)), buyer, until: fromNow(4 * hourMs) }))
      .order
  const [own, atCounter] = [await reserved(0, 'sam'), await sell(1, 'sam'), await reserved(2, 'eve')]
  await refund(await sell(3, 'sam'))
  expect(await addressOfOrder(tills.north, own)).toBe('sam@example.org')
  expect(await addressOfOrder(tills.north, atCounter)).toBeUndefined()
  expect(await serviceOf().readership({ eventId })).toMatchObject({ addresses: 1 })
  pass(3 * hourMs)
  const about = (is: string) => [{ to: 'sam@example.org', mail: { data: [{ is }] } }]
  expect(await mailed()).toMatchObject(about('reservation-ends'))
  await cancel()
  const all = await mailed()
  expect(all).toMatchObject(about('cancelled'))
  expect(all[0]?.text).toContain(own.number)
  expect(all[0]?.text).not.toContain(atCounter.number)
})

it('refers a shop’s customer to the box office once the shop has no key', async () => {
  const payments = [{ method: 'card' as const, amountMinor: hall.adultMinor }]
  await tills.north.selling.commit(shop(), { ...(await hold(0)), buyer: 'ada', payments })
  await cancel()
  expect((await mailed())[0]?.text).toContain('box office')
})

it('refers a shop’s customer to the box office if they paid there', async () => {
  await giveShopKey()
  const { selling, seller } = tills.north
  const { order } = await selling.reserve(shop(), {
    ...(await hold(0)),
    buyer: 'ada',
    until: fromNow(3 * dayMs),
  })
  await selling.collect(seller, { ...step(order), payments: cash(hall.adultMinor) })
  await cancel()
  expect(await mailed()).toMatchObject([
    { text: expect.stringMatching(/due a refund of €40.00.*box office/s) },
  ])
})

it('keeps a typed address for months until the performance, and deletes it afterwards', async () => {
  await postpone(100)
  await mailed()
  const order = await walkUp(0)
  const { backgroundJobs } = createMail({
    ...tills.north,
    codedTickets: () => [],
    clock,
    log,
    ownDir: tills.north.dataDir,
    pdf: () => expect.fail(),
    signal: new AbortController().signal,
  })
  const months = async (count: number) => {
    for (let month = 0; month < count; month++) {
      pass(31 * dayMs)
      await look(...backgroundJobs)
    }
  }
  await months(3)
  await postpone(9)
  const [letter] = await mailed()
  expect(letter?.text).toMatch(
    /has moved from.*you can claim a refund of €40.00.*before the doors open.*\nHall.*seat 1/is,
  )
  expect(await calendarIn(letter)).toMatch(/SEQUENCE:2.*LOCATION:Hall/s)
  await months(3)
  expect(await addressOfOrder(tills.north, order)).toBeUndefined()
  expect(JSON.stringify(await venue.all(keyspace.mail.prefix()))).not.toContain('walk@')
  await Promise.all(backgroundJobs.map(backgroundJob => backgroundJob.close()))
})

it('notifies a typed address when a 0.10.0 till has notified only registered customers', async () => {
  await sell(0, 'ada')
  await walkUp(1)
  await postpone(9)
  await write(
    put(keyspace.told.key(`rescheduled.${eventId}.1`), keyspace.told.encode({ at: fromNow(0), people: 1 })),
  )
  expect(await mailed()).toMatchObject([{ to: 'walk@example.org' }])
})

it('notifies of a refund that no running till saw, and drops notifications about tickets that are gone', async () => {
  const order = await walkUp(0)
  await postpone(9)
  await mailed()
  await refund(order)
  pass(2 * dayMs)
  await mailed()
  const text = expect.stringMatching(/€40.00 has been refunded.*in cash.*no longer valid/s)
  expect(await mailed()).toMatchObject([
    { subject: `Your refund (${order.number})`, text, mail: { kind: 'later-news' } },
  ])
})

it('says after a postponement that a reservation is unpaid, and when it expires', async () => {
  const { selling, seller } = tills.north
  const until = fromNow(3 * dayMs)
  const { order } = await selling.reserve(seller, { ...(await hold(0)), buyer: 'ada', until })
  await postpone(9)
  const [letter] = await mailed()
  expect(letter?.text).toMatch(/€40.00 left to pay.*expires on .*\d:\d\d/)
  expect(letter?.text).not.toContain('still valid')

  const taken = { ...step(order), eventId, lines: order.lines, discountMinor: 0, at: fromNow(0), by: 'ada' }
  const shown = withEventsNow(tills.north.replica.state, { lines: [], cancelled: [taken] })
  expect(shown.cancelled).toMatchObject([{ lines: [{ eventStart: (await eventNow()).start }] }])
})

it('names the seat that was refunded, and says where a new gift card is', async () => {
  const { selling, cancelling, seller } = tills.north
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(0, 1) })
  const { order } = await selling.commit(seller, {
    ...sale,
    buyer: 'ada',
    payments: cash(2 * hall.adultMinor),
  })
  await refund({ ...order, lines: order.lines.slice(1), totalMinor: hall.adultMinor })
  const [letter] = await mailed()
  expect(letter?.text.match(/seat \d/gi)).toEqual([expect.stringContaining('2')])
  await cancel()
  await cancelling.toGiftCard(seller, { ...step(order), code: 'NEW' })
  expect((await mailed()).map(({ text }) => text).join()).toMatch(
    /€40.00 has been put on a new gift card.*box office/,
  )
})

it('does not describe a refund as due if it was paid while the email was pending', async () => {
  const order = await walkUp(0)
  await cancel()
  pass(hourMs)
  expect(await mailed()).toHaveLength(1)
  await tills.north.selling.paidBack(tills.north.seller, step(order))
  const all = await mailed()
  expect(all.map(({ text }) => [/refunded in cash/.test(text), /due a refund/.test(text)])).toEqual([
    [true, false],
    [true, false],
  ])
})

it('sends a manager’s email as previewed to the recipients counted, and lists the others', async () => {
  const { selling, seller } = tills.north
  const service = serviceOf()
  await sell(0, 'ada')
  await sell(1, 'ada')
  await walkUp(2)
  const nameless = await sell(3)
  await selling.reserve(seller, {
    ...(await hold(4)),
    customerName: 'Ruth',
    customerPhone: '0875550102',
    until: fromNow(3 * dayMs),
  })
  await service.subscribe({ username: 'ben', eventId })
  const { addresses, unreached, blank } = await service.readership({ eventId })
  expect(unreached).toMatchObject([{ name: 'Ruth', phone: '0875550102' }, { number: nameless.number }])
  expect(blank.body).toContain('')

  const letter = {
    operationId: newId(),
    eventId,
    subject: 'Bridge',
    text: 'It is closed. '.repeat(200).trim(),
  }
  await service.writeToGuests(seller, letter)
  await service.writeToGuests(seller, letter)
  const sent = { subject: `Bridge${blank.subject}`, text: expect.stringContaining(letter.text) }
  expect([addresses, await mailed()]).toMatchObject([2, [sent, sent]])
  expect((await service.readership({ eventId })).earlier).toMatchObject([{ subject: 'Bridge' }])
  await expect(service.writeToGuests(seller, { ...letter, eventId: 'none' })).rejects.toMatchObject({
    code: 'NOT_FOUND',
  })

  await cancel()
  await service.writeToGuests(seller, { ...letter, operationId: newId(), subject: 'Sorry' })
  const subjects = (await mailed()).flatMap(({ to, subject }) =>
    to.startsWith('walk') ? subject.split(':')[0] : [],
  )
  expect(subjects).toEqual(['Cancelled', 'Sorry'])
})
