import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import { chosen, firstOf, refusalOf, startFoyer, type TestFoyer } from '../../tools/testing/foyer'
import { withBusyMailServer } from '../../tools/testing/mailed-codes'
import { seats } from '../../tools/testing/terminal'

let foyer: TestFoyer
let server: AsyncDisposable
beforeAll(async () => {
  foyer = await startFoyer()
  server = await withBusyMailServer(foyer.staff)
})
afterAll(async () => {
  await server[Symbol.asyncDispose]()
  await foyer[Symbol.asyncDispose]()
})

const phone = (address: string) => foyer.guest({ at: 'network', address })
const mailedTo = async (order: { orderId: string }) =>
  (await firstOf(foyer.staff.mail.ofOrder(order))).messages.map(({ address }) => address)

it('reserves under a name that staff can find, and leaves the customer with the typed address alone', async () => {
  const email = 'bea@example.org'
  await foyer.staff.customers.create({ username: 'bea', name: 'Lady Bracken', email })
  const users = () => allUnder(foyer.keys, keyspace.user.prefix())
  const [guest, before] = [phone('10.0.0.1'), await users()]
  const basket = await chosen(guest, seats(0, 1))
  const reserved = await guest.window.reserve({ ...basket, guest: { name: 'Ada Marsh', email } })

  const { rows } = await foyer.staff.orders.find({ of: { by: 'text', text: 'marsh' } })
  expect(rows).toMatchObject([{ number: reserved.number }])
  expect([reserved.mailedTo, await mailedTo(basket)]).toEqual([email, [email]])
  expect([(await foyer.staff.orders.get(basket)).buyer, await users()]).toEqual([undefined, before])
  expect(await firstOf(guest.window.visit())).toMatchObject({ reserved: 2 })
})

it('pauses a phone that keeps reserving for typed addresses, and keeps its basket', async () => {
  const guest = phone('10.0.0.2')
  const reserve = async (n: number) =>
    guest.window.reserve({
      ...(await chosen(guest, seats(2))),
      guest: { name: 'X', email: `${n}@example.org` },
    })
  for (let n = 0; n < 5; n++) await guest.window.cancel({ codes: [(await reserve(n)).code] })
  // The pause doubles with each reservation, so it soon outlasts any delay of this computer.
  for (let n = 5; n < 9; n++) {
    foyer.pass(60_000)
    await guest.window.cancel({ codes: [(await reserve(n)).code] })
  }
  expect(await refusalOf(reserve(9))).toMatchObject({ code: 'SIGN_IN_PAUSED' })
  expect((await firstOf(guest.window.visit())).basket?.lines).toHaveLength(1)
})

it('adds a reservation to the account of the first customer who signs in with its code', async () => {
  const [guest, other] = [phone('10.0.0.3'), phone('10.0.0.4')]
  const { code, number } = await guest.window.reserve({
    ...(await chosen(guest, seats(3))),
    guest: { name: 'Mira' },
  })
  const codes = [code]
  expect(await refusalOf(guest.window.adopt({ codes }))).toEqual({ code: 'NOT_SIGNED_IN' })
  const outcomes = []
  for (const [n, { window }] of [guest, other].entries()) {
    await window.register({
      operationId: newId(),
      name: 'Mira',
      email: `m${n}@example.org`,
      password: 'correct horse',
    })
    outcomes.push(await window.adopt({ codes }), (await window.purchases({})).orders)
  }
  expect(outcomes).toMatchObject([{ isOwn: true }, [{ number }], { isOwn: false }, []])
})

it('prints and emails a receipt for whoever has just paid, but not for the next customer', async () => {
  const screen = foyer.guest()
  const basket = await chosen(screen, seats(4))
  expect(await screen.window.buy(basket)).toMatchObject({ receiptWays: ['paper', 'typed-address'] })
  const sheets = foyer.printer.sheets.length
  expect(await screen.window.printReceipt({})).toEqual({ isPrinted: true })
  expect(foyer.printer.sheets).toHaveLength(sheets + 1)
  await screen.window.mailReceipt({ email: 'tom@example.org' })
  expect(await mailedTo(basket)).toEqual(['tom@example.org'])
  await screen.window.leave({})
  expect(await refusalOf(screen.window.printReceipt({}))).toMatchObject({ code: 'NOT_FOUND' })
})

it('does not let the payer of a reservation redirect its emails', async () => {
  const screen = foyer.guest()
  const guest = { name: 'Ines', email: 'ines@example.org' }
  const { code } = await screen.window.reserve({ ...(await chosen(screen, seats(5))), guest })
  expect(await screen.window.collect({ codes: [code] })).toMatchObject({
    receiptWays: ['paper', 'known-address'],
  })
  expect(await refusalOf(screen.window.mailReceipt({ email: 'finder@example.org' }))).toEqual({
    code: 'NO_MAIL_ADDRESS',
  })
  expect(await refusalOf(screen.window.mailReceipt({}))).toBe('answered')
})

it('sends only as many codes an hour as leave half of the daily limit for tickets', async () => {
  const { server: settings } = await foyer.staff.mail.server({})
  await foyer.staff.mail.setServer({ operationId: newId(), server: settings && { ...settings, perDay: 144 } })
  foyer.pass(3_600_000)
  const ask = (n: number) =>
    refusalOf(foyer.guest().window.sendPasswordCode({ email: `nobody${n}@example.org` }))
  const answers = await Promise.all([0, 1, 2, 3, 4].map(ask))
  expect(answers.filter(answer => answer !== 'answered')).toMatchObject(
    Array(2).fill({ code: 'MAIL_CODE_PAUSED' }),
  )
  foyer.pass(3_600_000)
  expect(await ask(5)).toBe('answered')
})
