import { describe, expect, it } from 'vitest'
import type { CardOutcome } from '#shared/cards/card-terminal'
import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { memoryStorage } from '../../testing/memory'
import { receiptOf, settled, withOutcomes } from '../../testing/scripted-selling'
import { heldSeat } from '../../testing/tickets'
import { Disconnected } from '../../transport/failures'
import type { Notice } from '../rules/notices'
import { createTillStore } from '../till-store'
import { createCardDevice } from './card-device'
import { createDevicePayments } from './device'
import { createDrivenDevice } from './device-driven'
import { devicePaymentOf } from './device-payment'

const cardMinor = 6_800

function orderThat(status: Order['status'], payment: Order['payments'][number]['status'] = 'pending'): Order {
  const { order } = receiptOf('order', cardMinor, cardMinor)
  const [paid] = order.payments
  if (!paid) throw new Error('a receipt has its payment')
  const { tenderedMinor: _cash, ...card } = paid
  const payments = [{ ...card, method: 'card' as const, status: payment }]
  return { ...order, status, lines: [heldSeat(9)], payments }
}

type RecordedDeviceCall = { says: string; input: Record<string, unknown> }

/** @param cardTerminal the procedures of a driven terminal; without them, the cashier enters each result */
function start(
  memory = memoryStorage(),
  cardTerminal?: Record<'charge' | 'outcome', () => Promise<CardOutcome>>,
) {
  const till = createTillStore(memory)
  const said: RecordedDeviceCall[] = []
  const notices: (Notice | undefined)[] = []
  /** The terminal's answers to the next steps, and to queries for a step's outcome. */
  const answers: { step: (() => Order)[]; settle: (() => unknown)[]; get?: Order } = { step: [], settle: [] }
  const step = (says: string) => async (input: object) => {
    said.push({ says, input: input as Record<string, unknown> })
    const answer = answers.step.shift()
    if (!answer) throw new Error(`nobody answers ${says}`)
    return answer()
  }
  const device = createCardDevice(
    () => (cardTerminal ? 'driven' : 'manual'),
    createDrivenDevice(cardTerminal as never, async () => {}),
  )
  const payments = createDevicePayments(
    withOutcomes({
      till,
      orders: {
        settlePayment: step('settle'),
        payInstead: step('instead'),
        settleStep: async () => {
          const answer = answers.settle.shift()
          if (!answer) throw new Disconnected(true)
          return answer()
        },
        get: async () => answers.get ?? orderThat('paying'),
      } as never,
      device: () => device,
      notify: notice => notices.push(notice),
    }),
  )
  return { memory, till, said, answers, device, payments, notice: () => notices.at(-1) }
}

const begun = (found = false, memory = memoryStorage()) => {
  const own = start(memory)
  own.payments.begin(devicePaymentOf(orderThat('paying')), found)
  return own
}

describe('a card at its device', () => {
  it('is sold when the device says so, with what it printed and never a card number', async () => {
    const { till, said, answers, device } = begun()
    answers.step.push(() => orderThat('sold', 'captured'))
    device.answer({ says: 'charged', reference: 'A1', cardLastFour: '4242' })
    await settled()
    expect(said).toMatchObject([
      { says: 'settle', input: { by: 'device', outcome: 'charged', reference: 'A1', cardLastFour: '4242' } },
    ])
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, lastSale: { as: 'paid' } })
  })

  it('writes nothing when it is declined: the places stay, and cash may take the card’s place', async () => {
    const { till, said, answers, device, payments } = begun()
    device.answer({ says: 'declined' })
    await settled()
    expect(till.getState().sale).toMatchObject({ step: 'device', is: 'declined' })
    expect(said).toEqual([])
    answers.step.push(() => orderThat('sold', 'captured'))
    await payments.payInstead([{ method: 'cash', amountMinor: cardMinor, tenderedMinor: 7_000 }])
    expect(said).toMatchObject([{ says: 'instead', input: { payments: [{ method: 'cash' }] } }])
    expect(till.getState().sale).toEqual({ step: 'open' })
  })

  it('is asked for once more after it was declined', async () => {
    const { till, device, payments, answers } = begun()
    device.answer({ says: 'declined' })
    await settled()
    payments.askAgain()
    expect(till.getState().sale).toMatchObject({ is: 'asking' })
    answers.step.push(() => orderThat('sold', 'captured'))
    device.answer({ says: 'charged' })
    await settled()
    expect(till.getState().sale.step).toBe('open')
  })

  it('is asked about after a reload, since nobody knows what the device did', () => {
    const { memory } = begun()
    expect(start(memory).till.getState().sale).toMatchObject({ step: 'device', is: 'unanswered' })
  })

  it('hears no late word of a device once the cashier has said what it did', async () => {
    const { till, said, answers, device, payments } = begun()
    payments.unanswered()
    answers.step.push(() => orderThat('released', 'declined'))
    await payments.say('not-charged')
    device.answer({ says: 'charged' })
    await settled()
    expect(said).toHaveLength(1)
    expect(till.getState().sale.step).toBe('open')
  })
})

describe('two cards of one sale', () => {
  const half = cardMinor / 2
  /** An order whose first card has the given status and whose second card is pending. */
  const halves = (first: 'pending' | 'captured'): Order => {
    const order = orderThat('paying', first)
    const [card] = order.payments
    if (!card) throw new Error('it has a card')
    const second = { ...card, paymentId: 'order.2', status: 'pending' as const, amountMinor: half }
    return { ...order, payments: [{ ...card, amountMinor: half }, second] }
  }
  const atBoth = () => {
    const own = start()
    own.payments.begin(devicePaymentOf(halves('pending')), false)
    return own
  }

  it('are asked one after another, and each word names its own', async () => {
    const { till, said, answers, device } = atBoth()
    answers.step.push(
      () => halves('captured'),
      () => orderThat('sold', 'captured'),
    )
    device.answer({ says: 'charged' })
    await settled()
    expect(till.getState().sale).toMatchObject({
      step: 'device',
      is: 'asking',
      payment: { paymentId: 'order.2', cardMinor: half },
    })
    device.answer({ says: 'charged' })
    await settled()
    expect(said.map(({ input }) => input.paymentId)).toEqual(['order.1', 'order.2'])
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, lastSale: { as: 'paid' } })
  })

  it('are asked about one at a time after a reload: the one that is open', async () => {
    const { memory, answers, device } = atBoth()
    answers.step.push(() => halves('captured'))
    device.answer({ says: 'charged' })
    await settled()
    expect(start(memory).till.getState().sale).toMatchObject({
      step: 'device',
      is: 'unanswered',
      payment: { paymentId: 'order.2' },
    })
  })

  it('go on with the second where another window has said what the first did', async () => {
    const { till, answers, device } = atBoth()
    answers.step.push(() => {
      throw new Refusal('ORDER_IS', { number: 'T03-000123', status: 'paying' })
    })
    answers.get = halves('captured')
    device.answer({ says: 'charged' })
    await settled()
    expect(till.getState().sale).toMatchObject({ is: 'unanswered', payment: { paymentId: 'order.2' } })
  })
})

describe('a card at a driven terminal', () => {
  it('is asked about, and not charged again, when the page loses the till', async () => {
    const calls: string[] = []
    const { till, answers, said, payments } = start(memoryStorage(), {
      async charge() {
        calls.push('charge')
        throw new Disconnected(true)
      },
      async outcome() {
        if (calls.push('outcome') < 3) throw new Refusal('STARTING', {})
        return { is: 'done', reference: '52500041/0002' }
      },
    })
    answers.step.push(() => orderThat('sold', 'captured'))
    payments.begin(devicePaymentOf(orderThat('paying')), false)
    await settled()
    expect(calls).toEqual(['charge', 'outcome', 'outcome'])
    expect(said).toMatchObject([{ input: { outcome: 'charged', reference: '52500041/0002' } }])
    expect(till.getState().sale.step).toBe('open')
  })
})

describe('the last word', () => {
  it('lets the places go where nothing was charged, and offers to hold them again', async () => {
    const { answers, payments, notice } = begun(true)
    answers.step.push(() => orderThat('released', 'declined'))
    await payments.say('not-charged')
    expect(notice()?.remedy).toMatchObject({ does: 'hold-again', lines: [{ slot: 9 }] })
  })

  it('says that money is due back to the card where it was charged for nothing', async () => {
    const { till, answers, payments, notice } = begun(true)
    answers.step.push(() => orderThat('released', 'refund-due'))
    await payments.say('refund-due')
    expect(notice()).toMatchObject({ tone: 'danger' })
    expect(till.getState().lastSale).toBeUndefined()
  })

  it('is asked about until it is certain when its answer is lost, and said once', async () => {
    const { till, said, answers, payments } = begun(true)
    answers.step.push(() => {
      throw new Disconnected(true)
    })
    answers.settle.push(
      () => {
        throw new Refusal('NO_QUORUM', {})
      },
      () => ({ outcome: 'done', order: orderThat('sold', 'captured') }),
    )
    await payments.say('charged')
    expect(said).toHaveLength(1)
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, lastSale: { as: 'paid' } })
  })

  it('is asked about again after a reload, under the same id', async () => {
    const first = begun(true)
    const { operationId } = { operationId: 'word' }
    first.till.setState({
      sale: {
        step: 'settling',
        payment: devicePaymentOf(orderThat('paying')),
        word: { operationId, says: 'charged' },
      },
    })
    const again = start(first.memory)
    again.answers.settle.push(() => ({ outcome: 'not-done' }))
    await again.payments.resume()
    expect(again.till.getState().sale).toMatchObject({ step: 'device', is: 'unanswered' })
    expect(again.said).toEqual([])
  })

  it('is what the order says where somebody else was first', async () => {
    const { till, answers, payments } = begun(true)
    answers.step.push(() => {
      throw new Refusal('ORDER_IS', { number: 'T03-000123', status: 'sold' })
    })
    answers.get = orderThat('sold', 'captured')
    await payments.say('not-charged')
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, lastSale: { number: 'T03-000123' } })
  })
})
