import PostalMime from 'postal-mime'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { keyspace } from '../../../data/keyspace'
import { openShop, paid } from '../../../tools/testing/api-shop'
import { apiVenue } from '../../../tools/testing/api-tills'
import { account } from '../../../tools/testing/mail-server'
import { startProvider } from '../../../tools/testing/mail-server/provider'
import { inDays } from '../../../tools/testing/performances'

const venue = apiVenue()

/** Gives the venue a mail server. `lettersTo` returns the subject and text of each email sent to an address. */
async function withMail() {
  const provider = await startProvider()
  const server = { server: provider.settings, password: account.password }
  await venue.till.admin.mail.setServer({ operationId: newId(), ...server })
  const lettersTo = (address: string) => () =>
    Promise.all(
      provider.taken
        .filter(({ to }) => to === address)
        .map(async ({ source }) => {
          const { subject, text = '' } = await PostalMime.parse(source)
          return `${subject} ${text.replace(/\s+/g, ' ')}`
        }),
    )
  const hears = (address: string, words: string) =>
    expect.poll(lettersTo(address), { timeout: 30_000 }).toContainEqual(expect.stringContaining(words))
  return { lettersTo, hears, [Symbol.dispose]: () => provider[Symbol.dispose]() }
}

it('notifies a customer that the shop has released their reservation, unless they never heard of it', async () => {
  using mail = await withMail()
  const { call, order } = await openShop(venue.till)
  const reserve = (email: string) => order(1, { guest: { name: 'Ada Marsh', email } })
  const [untold, told] = [await reserve('gone@example.test'), await reserve('ada@example.test')]
  await call(`POST /orders/${told.orderId}/mail`, {})
  for (const { orderId } of [untold, told]) await call(`POST /orders/${orderId}/cancel`)
  await mail.hears('ada@example.test', 'Your reservation has been cancelled')
  expect(await venue.all(keyspace.mail.prefix(untold.orderId))).toEqual([])
})

it('sends an order and its updates only to the corrected address, without the name linked to the original address', async () => {
  using mail = await withMail()
  const { admin } = venue.till
  const [shop, other] = [await openShop(venue.till), await openShop(venue.till)]
  const [wrong, right] = ['bea@example.test', 'bee@example.test']
  await admin.customers.create({ username: 'lady-b', name: 'Lady Bracken', email: wrong })
  const tickets = [shop, other].flatMap(client => client.tickets(1).tickets)
  const { orderId, number } = await shop.order(2, {
    tickets,
    ...paid(2),
    guest: { name: 'Bee', email: wrong },
  })
  await shop.call(`POST /orders/${orderId}/mail`, { email: right })
  await mail.hears(right, number)

  await admin.cancelling.postpone({ eventId: other.eventId, seenStart: other.start, start: inDays(25) })
  const postponed = async () => (await shop.call(`GET /orders/${orderId}`)).body.postponedEventIds
  await expect.poll(postponed).toEqual([other.eventId])
  await mail.hears(right, 'is still valid for the new date and time')
  await shop.cancelEvent()
  await mail.hears(right, `You still have 1 ticket in order ${number}`)
  expect((await mail.lettersTo(right)()).join()).not.toContain('Bracken')
  expect(await mail.lettersTo(wrong)()).toEqual([])

  const ofCustomer = await other.order(1, { ...paid(1), customerId: 'lady-b' })
  const refused = await other.call(`POST /orders/${ofCustomer.orderId}/mail`, { email: right })
  expect(refused.body.code).toBe('BAD_REQUEST')
}, 120_000)

it('releases the waiting-list offer of a customer who buys in the shop', async () => {
  const { admin } = venue.till
  const { call, order, eventId } = await openShop(venue.till, 2)
  const left = async () => (await call(`GET /events/${eventId}`)).body.left
  const { orderId } = await order(2, paid(2))
  await admin.customers.create({ username: 'wyn', name: 'Wyn Price', email: 'wyn@example.test' })
  await admin.waiting.enter({ operationId: newId(), eventId, username: 'wyn', count: 1 })
  await call(`POST /orders/${orderId}/cancel`)
  const ordersOfWyn = async () => (await admin.orders.find({ of: { by: 'text', text: 'Wyn Price' } })).rows
  await expect.poll(ordersOfWyn, { timeout: 30_000 }).toHaveLength(1)
  await order(1, { ...paid(1), guest: { name: 'Wyn Price', email: 'wyn@example.test' } })
  await expect.poll(left, { timeout: 30_000 }).toBe(1)
}, 90_000)
