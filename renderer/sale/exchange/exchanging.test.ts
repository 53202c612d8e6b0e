import { describe, expect, it, vi } from 'vitest'
import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { memoryStorage } from '../../testing/memory'
import { withOutcomes } from '../../testing/scripted-selling'
import { Disconnected } from '../../transport/failures'
import type { ApprovalRequest } from '../prompts'
import type { Notice } from '../rules/notices'
import { createTillStore } from '../till-store'
import type { ExchangeInProgress, ExchangeState } from './exchange-store'
import { createExchanging } from './exchanging'

const begun: ExchangeInProgress = {
  orderId: 'order-1',
  number: 'T01-000001',
  operationId: 'step-1',
  order: undefined,
  currency: 'EUR',
  places: [{ eventId: 'recital', areaId: 'hall', slot: 0 }],
  stands: { is: 'choosing' },
}

const exchangedOrder = (operationId: string) =>
  ({
    orderId: 'order-1',
    currency: 'EUR',
    refunds: [],
    payments: [{ paymentId: `${operationId}.1`, method: 'cash', amountMinor: 8_00, tenderedMinor: 20_00 }],
    exchanges: [{ operationId, from: [{}], to: [{}], differenceMinor: 8_00 }],
  }) as unknown as Order

const cash = {
  payments: [{ method: 'cash' as const, amountMinor: 8_00, tenderedMinor: 20_00 }],
  to: { method: 'cash' as const },
}
const card = { payments: [{ method: 'card' as const, amountMinor: 8_00 }], to: { method: 'cash' as const } }

type ExchangeResponse = Order | Error
type SettleResponse = { outcome: 'done'; order: Order } | { outcome: 'not-done' } | Error

function counter(
  answers: ExchangeResponse[],
  settled: SettleResponse[] = [],
  stands: ExchangeInProgress['stands'] = begun.stands,
) {
  const till = createTillStore(memoryStorage())
  const basket = { basketId: 'basket-1', lines: [] as never[], deadlineAt: Number.MAX_SAFE_INTEGER }
  till.setState({ basketId: 'basket-1', orderId: 'next' })
  let state: ExchangeState = { exchange: { ...begun, stands }, done: undefined, stopped: undefined }
  const exchanges = {
    getState: () => state,
    setState: (change: Partial<ExchangeState>) => {
      state = { ...state, ...change }
    },
  }
  const next = <T>(from: (T | Error)[]) => {
    const answer = from.shift() ?? new Disconnected(false)
    return answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer)
  }
  const exchange = vi.fn((_: { operationId: string }) => next(answers))
  const waiting = { payments: [{ paymentId: 'card-1', method: 'card', status: 'pending' }] } as Order
  const askCard = vi.fn((_: { amountMinor: number }) => Promise.resolve(waiting))
  const settlePayment = vi.fn((_: { outcome: string }) => Promise.resolve({} as Order))
  const notices: (Notice | undefined)[] = []
  const asked: ApprovalRequest[] = []
  const exchanging = createExchanging(
    withOutcomes({
      needsApproval: ({ comps = 0 }) => comps > 0,
      askApproval: one => asked.push(one),
      till,
      exchanges,
      now: () => 0,
      extend: async () => {},
      orders: { exchange, askCard, settlePayment, settleStep: () => next(settled) } as never,
      selling: { hold: vi.fn() } as never,
      basket: () => basket as never,
      whenHeld: () => ({ shown: () => Promise.resolve(), stop: () => {} }),
      notify: notice => notices.push(notice),
    }),
  )
  const ids = () => exchange.mock.calls.map(([{ operationId }]) => operationId)
  return {
    ...exchanging,
    asked,
    basket,
    exchanges,
    till,
    exchange,
    askCard,
    settlePayment,
    ids,
    notices,
    now: () => state,
  }
}

describe('an exchange', () => {
  it('is reported with its change, and frees the counter', async () => {
    const { settle, now, till } = counter([exchangedOrder('step-1')])
    await settle(cash)
    expect(now()).toMatchObject({
      exchange: undefined,
      done: { number: 'T01-000001', tickets: 1, differenceMinor: 8_00, changeMinor: 12_00, checked: false },
    })
    expect(till.getState()).toMatchObject({ sale: { step: 'open' }, basketId: undefined })
  })

  it('keeps its id and selection when it is refused', async () => {
    const { settle, ids, now, till, notices } = counter([
      new Refusal('BASKET_CHANGED', {}),
      exchangedOrder('step-1'),
    ])
    await settle(cash)
    expect(now().exchange?.stands).toEqual({ is: 'choosing' })
    expect(till.getState().basketId).toBe('basket-1')
    expect(notices.at(-1)).toMatchObject({ what: expect.stringContaining('changed in another window') })
    await settle(cash)
    expect(ids()).toEqual(['step-1', 'step-1'])
  })

  it('that gives something away waits for supervisor approval, then retries the same step', async () => {
    const { settle, asked, ids, exchange, now } = counter([
      new Refusal('APPROVAL_NEEDED', {}),
      exchangedOrder('step-1'),
    ])
    await settle(cash)
    expect(now().exchange?.stands).toEqual({ is: 'choosing' })
    expect(asked).toMatchObject([{ step: 'exchange', about: 'order-1' }])
    asked[0]?.go('yes')
    await vi.waitFor(() => expect(now().done).toBeDefined())
    expect(ids()).toEqual(['step-1', 'step-1'])
    expect(exchange.mock.calls.at(-1)).toMatchObject([{ approval: 'yes' }])
  })

  it('gets approval for a comp before charging the rest to a card', async () => {
    const { settle, asked, askCard, basket, exchanges } = counter([])
    const { exchange } = exchanges.getState()
    const order = { lines: [], refunds: [] } as unknown as Order
    exchanges.setState({ exchange: exchange && { ...exchange, order } })
    basket.lines.push({ isComp: true, priceMinor: 0 } as never)
    await settle(card)
    expect(askCard).not.toHaveBeenCalled()
    asked[0]?.go('yes')
    await vi.waitFor(() => expect(askCard).toHaveBeenCalledOnce())
  })

  it('is polled after a lost response until its outcome is certain', async () => {
    const lost = () => new Disconnected(true)
    const done = counter([lost()], [lost(), { outcome: 'done', order: exchangedOrder('step-1') }])
    await done.settle(cash)
    expect(done.now().done).toMatchObject({ checked: true, changeMinor: 12_00 })

    const not = counter([lost(), exchangedOrder('step-1')], [{ outcome: 'not-done' }])
    await not.settle(cash)
    expect(not.now().exchange?.stands).toEqual({ is: 'choosing' })
    expect(not.notices.at(-1)).toMatchObject({
      what: 'The exchange did not go through.',
      next: expect.stringContaining('Return the €20.00 cash.'),
    })
    // A delayed copy of the first step can no longer take effect, so the retry has a new id.
    await not.settle(cash)
    expect(not.ids()[1]).not.toBe('step-1')
  })

  it('is checked after a page reload', async () => {
    const checking = { is: 'sending' as const, settlement: cash, sentAt: 0 }
    const page = counter([], [{ outcome: 'done', order: exchangedOrder('step-1') }], checking)
    await page.resume()
    expect(page.now().done).toMatchObject({ checked: true })
    expect(page.exchange).not.toHaveBeenCalled()
  })

  it('is sent once however often its button is pressed', async () => {
    const { settle, exchange } = counter([exchangedOrder('step-1')])
    await Promise.all([settle(cash), settle(cash), settle(cash)])
    expect(exchange).toHaveBeenCalledTimes(1)
  })
})

describe('paying the difference by card', () => {
  it('sends the exchange only after the charge, and leaves nothing behind if the card is not charged', async () => {
    const { settle, notCharged, exchange, askCard, settlePayment, now, till } = counter([])
    await settle(card)
    expect(askCard).toHaveBeenCalledWith(expect.objectContaining({ orderId: 'order-1', amountMinor: 8_00 }))
    expect(now().exchange?.stands).toMatchObject({ is: 'card', charged: false })
    expect(till.getState().sale.step).toBe('exchanging')
    await notCharged()
    expect(settlePayment).toHaveBeenCalledWith(
      expect.objectContaining({ paymentId: 'card-1', outcome: 'not-charged' }),
    )
    expect(exchange).not.toHaveBeenCalled()
    expect(till.getState().sale.step).toBe('open')
  })

  it('ignores an Enter pressed after a decline, and queues the next keys until the decline is recorded', async () => {
    const { settle, notCharged, charged, goingBack, exchange, now } = counter([])
    await settle(card)
    const said = notCharged()
    await charged()
    expect(await goingBack()).toBe(true)
    await said
    expect(exchange).not.toHaveBeenCalled()
    expect(now().exchange?.stands).toEqual({ is: 'choosing' })
    expect(goingBack()).toBeUndefined()
  })

  it('leaves the payment open on the order and frees the till if the device does not respond', async () => {
    const { settle, unanswered, settlePayment, now, till } = counter([])
    await settle(card)
    unanswered()
    expect(settlePayment).not.toHaveBeenCalled()
    expect(now().exchange).toBeUndefined()
    expect(till.getState().sale.step).toBe('open')
    expect(now().stopped).toMatchObject({ number: 'T01-000001', why: 'unanswered' })
  })

  it('does not confirm a charge that was already recorded on the order’s page', async () => {
    const { settle, follow, charged, exchange, till, now } = counter([])
    const withCard = (status: string) => ({ payments: [{ paymentId: 'card-1', status }] }) as Order
    await settle(card)
    follow(withCard('pending'))
    expect(till.getState().sale.step).toBe('exchanging')
    follow(withCard('refund-due'))
    await charged()
    expect(exchange).not.toHaveBeenCalled()
    expect(till.getState().sale.step).toBe('open')
    expect(now().stopped?.why).toBe('settledThere')
  })

  it('does not contact the device until the payment is recorded', async () => {
    const { settle, askCard, now, notices } = counter([])
    askCard.mockRejectedValueOnce(new Refusal('NO_QUORUM', {}))
    await settle(card)
    expect(now().exchange?.stands).toEqual({ is: 'choosing' })
    expect(notices.at(-1)).toBeDefined()
  })

  it('remembers a successful charge when the exchange is refused', async () => {
    const { settle, charged, now, ids } = counter([new Refusal('NO_QUORUM', {}), exchangedOrder('step-1')])
    await settle(card)
    await charged({ reference: 'A-77' })
    expect(now().exchange?.stands).toMatchObject({ is: 'card', charged: true })
    await charged()
    expect(ids()).toEqual(['step-1', 'step-1'])
    expect(now().done).toBeDefined()
  })
})
