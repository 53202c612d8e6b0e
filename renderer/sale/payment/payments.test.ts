import { describe, expect, it } from 'vitest'
import { Refusal } from '#shared/contract/refusals'
import type { TicketType } from '#shared/events/event'
import type { Basket } from '#shared/selling/contract'
import { memoryStorage } from '../../testing/memory'
import { basketWith, receiptOf, scriptedSelling, settled, withOutcomes } from '../../testing/scripted-selling'
import { heldSeat, picked } from '../../testing/tickets'
import { Disconnected, TerminalFault } from '../../transport/failures'
import type { ApprovalRequest } from '../prompts'
import type { Notice } from '../rules/notices'
import { createTillStore } from '../till-store'
import type { DevicePayment } from './device-payment'
import { createPayments, type PaymentsOptions } from './payments'

function start(options: { basket?: Basket; memory?: ReturnType<typeof memoryStorage> } = {}) {
  const memory = options.memory ?? memoryStorage()
  const till = createTillStore(memory)
  const terminal = scriptedSelling()
  const notices: (Notice | undefined)[] = []
  const delays: number[] = []
  const asked: ApprovalRequest[] = []
  const atDevice: { payment: DevicePayment; found: boolean }[] = []
  const parts = withOutcomes<PaymentsOptions>(
    {
      till,
      selling: terminal.selling,
      basket: () => options.basket,
      notify: notice => notices.push(notice),
      askApproval: one => asked.push(one),
      whenHeld: (_, act) => {
        act()
        return { shown: () => Promise.resolve(), stop: () => {} }
      },
      pricing: () => ({ charges: {}, discounts: [] }),
      onAtDevice: (payment, found) => atDevice.push({ payment, found }),
      ticketTypes: () => [floorAt(3_000)],
      now: () => 1_000,
    },
    async ms => {
      delays.push(ms)
    },
  )
  const payments = createPayments(parts)
  const asking = () => Object.values(parts.outcomes.calls.getState())[0]
  if (options.basket) till.setState({ basketId: options.basket.basketId, orderId: 'order' })
  return { asking, memory, till, terminal, payments, delays, asked, atDevice, notice: () => notices.at(-1) }
}

/** The picked ticket type, at a new price. */
function floorAt(priceMinor: number): TicketType {
  return {
    eventId: 'suites',
    type: 'floor',
    name: 'Floor standing',
    rank: 1,
    state: 'on-sale',
    limits: {},
    sells: { by: 'area', areaId: 'floor' },
    prices: [{ priceType: 'adult', name: 'Adult', priceMinor }],
  }
}

const twoPlaces = [picked(2)] // 2 × €28.00
const totalMinor = 5_600

describe('pay', () => {
  it('sells picked tickets in one step, and keeps the order number and change until the next sale', async () => {
    const { till, terminal, payments } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(6_000)
    const call = await terminal.next('sellAtOnce')
    const { orderId } = till.getState()
    expect(call.input).toEqual({
      orderId,
      wanted: [{ pick: 'any', eventId: 'suites', ticketType: 'floor', priceType: 'adult', count: 2 }],
      expectedMinor: totalMinor,
      payments: [{ method: 'cash', amountMinor: totalMinor, tenderedMinor: 6_000 }],
    })
    await call.answer(receiptOf('order', totalMinor, 6_000))
    await paid
    expect(till.getState()).toMatchObject({
      sale: { step: 'open' },
      picks: [],
      orderId: undefined,
      lastSale: { number: 'T03-000123', changeMinor: 400, tenderedMinor: 6_000, checked: false },
    })
  })

  it('sells a held basket', async () => {
    const { till, terminal, payments } = start({ basket: basketWith('basket', [heldSeat(9)]) })
    const paid = payments.pay(6_800)
    const call = await terminal.next('commit')
    expect(call.input).toMatchObject({ basketId: 'basket', orderId: 'order' })
    await call.answer(receiptOf('order', 6_800, 6_800))
    await paid
    expect(till.getState()).toMatchObject({ basketId: undefined, orderId: undefined })
  })

  it('sends one sale for five clicks', async () => {
    const { till, terminal, payments } = start()
    till.setState({ picks: twoPlaces })
    for (let click = 0; click < 5; click++) void payments.pay(totalMinor)
    await settled()
    expect(terminal.calls).toHaveLength(1)
  })

  it('does not sell an empty basket, with too little cash, or while a hold is pending', async () => {
    const { till, terminal, payments } = start()
    await payments.pay(10_000)
    till.setState({ picks: twoPlaces })
    await payments.pay(totalMinor - 1)
    till.setState({ underWay: 1 })
    await payments.pay(totalMinor)
    expect(terminal.calls).toEqual([])
  })

  it('is stored before its request is sent', async () => {
    const { till, terminal, payments, memory } = start()
    till.setState({ picks: twoPlaces })
    void payments.pay(totalMinor)
    const { input } = await terminal.next('sellAtOnce')
    const reloaded = createTillStore(memory).getState().sale
    expect(reloaded).toMatchObject({
      step: 'checking',
      attempt: { orderId: (input as { orderId: string }).orderId },
    })
  })

  it('keeps the basket and the order after a refusal, and gives the reason', async () => {
    const { till, terminal, payments, notice } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(totalMinor)
    const refused = await terminal.next('sellAtOnce')
    const { orderId } = till.getState()
    await refused.refuse(new Refusal('SOLD_OUT', { areaName: 'Floor', left: 1 }))
    await paid
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, picks: twoPlaces, orderId })
    expect(notice()).toMatchObject({ what: 'Floor has only 1 left.' })
  })

  it('waits for supervisor approval for free tickets, then retries the same sale', async () => {
    const { till, terminal, payments, asked, notice } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(6_000)
    const refused = await terminal.next('sellAtOnce')
    const { orderId } = till.getState()
    await refused.refuse(new Refusal('APPROVAL_NEEDED', {}))
    await paid
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, picks: twoPlaces })
    expect(notice()).toBeUndefined()
    expect(asked).toMatchObject([{ step: 'sale', about: orderId }])
    asked[0]?.go('yes')
    expect((await terminal.next('sellAtOnce')).input).toMatchObject({
      orderId,
      approval: 'yes',
      payments: [{ tenderedMinor: 6_000 }],
    })
  })

  it('shows the new price, and sells at that price once the customer agrees', async () => {
    const { till, terminal, payments, notice } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(totalMinor)
    const changed = { expectedMinor: totalMinor, actualMinor: 6_000, currency: 'EUR' }
    await (await terminal.next('sellAtOnce')).refuse(new Refusal('PRICE_CHANGED', changed))
    await paid
    expect(till.getState().picks).toEqual([picked(2, { priceMinor: 3_000 })])
    expect(notice()?.remedy).toMatchObject({ does: 'sell-at', totalMinor: 6_000, tenderedMinor: 6_000 })
    void payments.pay(6_000, 6_000)
    expect((await terminal.next('sellAtOnce')).input).toMatchObject({ expectedMinor: 6_000 })
  })
})

describe('a lost response', () => {
  const lost = [
    new Refusal('OUTCOME_UNKNOWN', {}),
    new Disconnected(true),
    new TerminalFault('it broke inside'),
    new Error('anything else'),
  ]
  it.each(lost)('queries the sale’s outcome after %s', async failure => {
    const { asking, till, terminal, payments } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(6_000)
    await (await terminal.next('sellAtOnce')).refuse(failure)
    expect(till.getState().sale.step).toBe('checking')
    expect(asking()).toMatchObject({ tries: 1 })
    const { input, answer } = await terminal.next('settle')
    expect(input).toEqual({ orderId: till.getState().orderId })
    await answer({ outcome: 'sold', receipt: receiptOf('order', totalMinor, 6_000) })
    await paid
    expect(till.getState()).toMatchObject({
      sale: { step: 'open' },
      picks: [],
      lastSale: { number: 'T03-000123', changeMinor: 400, checked: true },
    })
  })

  it('polls with backoff until the outcome is known, and never treats a failed query as not sold', async () => {
    const { asking, till, terminal, payments, delays } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(totalMinor)
    await (await terminal.next('sellAtOnce')).refuse(new Disconnected(true))
    await (await terminal.next('settle')).refuse(new Disconnected(false))
    await (await terminal.next('settle')).refuse(new Refusal('NO_QUORUM', {}))
    await (await terminal.next('settle')).refuse(new Refusal('OUTCOME_UNKNOWN', {}))
    expect(till.getState().sale.step).toBe('checking')
    expect(asking()).toMatchObject({ tries: 4 })
    expect(delays).toEqual([500, 1_000, 2_000])
    await (await terminal.next('settle')).answer({ outcome: 'not-sold' })
    await paid
    expect(till.getState().sale).toMatchObject({ step: 'not-sold', attempt: { tenderedMinor: totalMinor } })
  })

  it('reports a problem that needs fixing before the outcome can be known, and keeps polling', async () => {
    const { asking, till, terminal, payments } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(totalMinor)
    await (await terminal.next('sellAtOnce')).refuse(new Disconnected(true))
    await (await terminal.next('settle')).refuse(new Refusal('UPDATE_NEEDED', { key: 'order:1' }))
    expect(till.getState().sale.step).toBe('checking')
    expect(asking()).toMatchObject({
      why: '“order:1” was saved by a newer version of this application. Call an admin.',
    })
    await (await terminal.next('settle')).refuse(new Disconnected(true))
    expect(till.getState().sale.step).toBe('checking')
    expect(asking()).toMatchObject({ why: undefined })
    await (await terminal.next('settle')).answer({ outcome: 'not-sold' })
    await paid
  })

  it('shows no refund prompt of its own if the terminal stopped mid-sale, since every window reports that', async () => {
    const { till, terminal, payments, notice } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(totalMinor)
    await (await terminal.next('sellAtOnce')).refuse(new Disconnected(true))
    await (await terminal.next('settle')).answer({ outcome: 'not-sold', wasCutShort: true })
    await paid
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, orderId: undefined, picks: [] })
    expect(notice()).toBeUndefined()
  })

  it('prompts for a refund, then sells the remaining basket as a new order', async () => {
    const { till, terminal, payments } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(totalMinor)
    await (await terminal.next('sellAtOnce')).refuse(new Disconnected(true))
    const buried = till.getState().orderId
    await (await terminal.next('settle')).answer({ outcome: 'not-sold' })
    await paid
    await payments.pay(totalMinor)
    expect(terminal.calls.map(call => call.step)).toEqual(['sellAtOnce', 'settle'])
    payments.moneyReturned()
    void payments.pay(totalMinor)
    const { input } = await terminal.next('sellAtOnce')
    expect((input as { orderId: string }).orderId).not.toBe(buried)
  })

  it('treats an abandoned order as definitely not sold', async () => {
    const { till, terminal, payments } = start()
    till.setState({ picks: twoPlaces })
    const paid = payments.pay(totalMinor)
    await (await terminal.next('sellAtOnce')).refuse(new Refusal('ORDER_ABANDONED', { orderId: 'order' }))
    await paid
    expect(till.getState()).toMatchObject({ sale: { step: 'not-sold' }, orderId: undefined })
  })

  it('is checked again after a reload, before anything else is sold', async () => {
    const before = start()
    before.till.setState({ picks: twoPlaces })
    void before.payments.pay(6_000)
    const { input } = await before.terminal.next('sellAtOnce')
    const { orderId } = input as { orderId: string }

    const after = start({ memory: before.memory })
    const resumed = after.payments.resume()
    await after.payments.pay(6_000)
    const settle = await after.terminal.next('settle')
    expect(settle.input).toEqual({ orderId })
    await settle.answer({ outcome: 'sold', receipt: receiptOf(orderId, totalMinor, 6_000) })
    await resumed
    expect(after.terminal.calls).toHaveLength(1)
    expect(after.till.getState()).toMatchObject({ sale: { step: 'open' }, picks: [], lastSale: { orderId } })
  })
})

describe('take', () => {
  const card = [{ method: 'card' as const, amountMinor: totalMinor }]

  it('holds picked places before charging a card, and passes the order to the device', async () => {
    const { till, terminal, payments, atDevice } = start()
    till.setState({ picks: twoPlaces })
    const taken = payments.take({ way: 'card', tenders: card })
    const hold = await terminal.next('hold')
    const { basketId, orderId } = hold.input as { basketId: string; orderId: string }
    await hold.answer(basketWith(basketId, []))
    const begin = await terminal.next('beginPayment')
    expect(begin.input).toEqual({ basketId, orderId, payments: card })
    const { order } = receiptOf(orderId, totalMinor, totalMinor)
    await begin.answer({ order: { ...order, status: 'paying' }, changeMinor: 0 })
    await taken
    expect(atDevice).toMatchObject([{ found: false, payment: { orderId, number: 'T03-000123' } }])
    expect(till.getState()).toMatchObject({ basketId: undefined, picks: [], lastSale: undefined })
  })

  it('queries the device if the order is found pending after a lost response', async () => {
    const { till, terminal, payments, atDevice } = start({ basket: basketWith('basket', [heldSeat(9)]) })
    const taken = payments.take({ way: 'card', tenders: [{ method: 'card', amountMinor: 6_800 }] })
    await (await terminal.next('beginPayment')).refuse(new Disconnected(true))
    const { order } = receiptOf('order', 6_800, 6_800)
    const receipt = { order: { ...order, status: 'paying' as const }, changeMinor: 0 }
    await (await terminal.next('settle')).answer({ outcome: 'sold', receipt })
    await taken
    expect(atDevice).toMatchObject([{ found: true }])
    expect(till.getState().lastSale).toBeUndefined()
  })

  it('has nothing to refund if the card was never sent to the device', async () => {
    const { till, terminal, payments, notice } = start({ basket: basketWith('basket', [heldSeat(9)]) })
    const taken = payments.take({ way: 'card', tenders: [{ method: 'card', amountMinor: 6_800 }] })
    await (await terminal.next('beginPayment')).refuse(new Disconnected(true))
    await (await terminal.next('settle')).answer({ outcome: 'not-sold' })
    await taken
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, orderId: undefined })
    expect(notice()).toMatchObject({ tone: 'warn' })
  })

  it('reserves places for a customer, and reports them as unpaid', async () => {
    const { till, terminal, payments } = start({ basket: basketWith('basket', [heldSeat(9)]) })
    till.setState({ vouchers: ['TEN'] })
    const until = '2026-11-20T17:30:00Z'
    const taken = payments.take({ way: 'reserve', until, customerName: 'Ms Adeyemi' })
    const call = await terminal.next('reserve')
    const asked = {
      basketId: 'basket',
      orderId: 'order',
      vouchers: ['TEN'],
      until,
      customerName: 'Ms Adeyemi',
    }
    expect(call.input).toEqual(asked)
    const { order } = receiptOf('order', 6_800, 6_800)
    await call.answer({
      order: { ...order, status: 'reserved', reservedUntil: until, payments: [] },
      changeMinor: 0,
    })
    await taken
    expect(till.getState()).toMatchObject({ lastSale: { as: 'reserved', until }, vouchers: [] })
  })
})
