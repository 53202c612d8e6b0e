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

/** @param cardTerminal the procedures of an integrated card terminal; if omitted, the cashier enters each result */
function start(
  memory = memoryStorage(),
  cardTerminal?: Record<'charge' | 'outcome', () => Promise<CardOutcome>>,
) {
  const till = createTillStore(memory)
  const said: RecordedDeviceCall[] = []
  const notices: (Notice | undefined)[] = []
  /** The terminal's responses to the next steps, and to queries for a step's outcome. */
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

describe('a card payment at the device', () => {
  it('completes when the device approves it, storing the slip details but never a card number', async () => {
    const { till, said, answers, device } = begun()
    answers.step.push(() => orderThat('sold', 'captured'))
    device.answer({ says: 'charged', reference: 'A1', cardLastFour: '4242' })
    await settled()
    expect(said).toMatchObject([
      { says: 'settle', input: { by: 'device', outcome: 'charged', reference: 'A1', cardLastFour: '4242' } },
    ])
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, lastSale: { as: 'paid' } })
  })

  it('writes nothing when declined, keeps the places and allows cash instead', async () => {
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

  it('can be retried after a decline', async () => {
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

  it('is queried after a reload, since the device’s result is unknown', () => {
    const { memory } = begun()
    expect(start(memory).till.getState().sale).toMatchObject({ step: 'device', is: 'unanswered' })
  })

  it('ignores a late result from the device once the cashier has entered one', async () => {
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

describe('two cards in one sale', () => {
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

  it('are charged in turn, and each result identifies its own payment', async () => {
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

  it('are queried one at a time after a reload, starting with the pending one', async () => {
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

  it('continue with the second if another window has recorded the first result', async () => {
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

describe('a card payment at an integrated terminal', () => {
  it('is queried, not charged again, when the page disconnects from the till', async () => {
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

describe('the final result', () => {
  it('releases the places if nothing was charged, and offers to hold them again', async () => {
    const { answers, payments, notice } = begun(true)
    answers.step.push(() => orderThat('released', 'declined'))
    await payments.say('not-charged')
    expect(notice()?.remedy).toMatchObject({ does: 'hold-again', lines: [{ slot: 9 }] })
  })

  it('reports a refund due if the card was charged for a sale that did not go ahead', async () => {
    const { till, answers, payments, notice } = begun(true)
    answers.step.push(() => orderThat('released', 'refund-due'))
    await payments.say('refund-due')
    expect(notice()).toMatchObject({ tone: 'danger' })
    expect(till.getState().lastSale).toBeUndefined()
  })

  it('is polled until certain after a lost response, and is sent only once', async () => {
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

  it('is queried again with the same id after a reload', async () => {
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

  it('is taken from the order if another user recorded it first', async () => {
    const { till, answers, payments } = begun(true)
    answers.step.push(() => {
      throw new Refusal('ORDER_IS', { number: 'T03-000123', status: 'sold' })
    })
    answers.get = orderThat('sold', 'captured')
    await payments.say('not-charged')
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, lastSale: { number: 'T03-000123' } })
  })
})
