import { describe, expect, it, vi } from 'vitest'
import { Refusal } from '#shared/contract/refusals'
import { memoryStorage } from '../../testing/memory'
import { receiptOf, withOutcomes } from '../../testing/scripted-selling'
import { Disconnected } from '../../transport/failures'
import { handedBack, lastSaleOf } from '../payment/sale'
import type { ApprovalRequest } from '../prompts'
import { createTillStore } from '../till-store'
import { createUndoing } from './undo'

const { order } = receiptOf('order', 5_600, 6_000)
const back = { refundId: 'r', operationId: 'o', lines: [], at: '2026-11-20T18:31:00Z', by: 'mira' }
const voided = {
  ...order,
  status: 'void' as const,
  refunds: [{ ...back, method: 'cash' as const, amountMinor: 5_600 }],
}

function start(memory = memoryStorage()) {
  const till = createTillStore(memory)
  const asked: string[] = []
  const refused: unknown[] = []
  const wanted: ApprovalRequest[] = []
  const script: { send?: () => unknown; settle?: () => unknown } = {}
  const call = (name: string, answer: () => unknown) => async () => {
    asked.push(name)
    return answer()
  }
  const undoing = createUndoing(
    withOutcomes({
      till,
      orders: {
        void: call('void', () => script.send?.() ?? voided),
        releaseReservation: call('release', () => ({ ...order, status: 'released' })),
        settleStep: call('settle', () => script.settle?.() ?? { outcome: 'done', order: voided }),
      } as never,
      askApproval: one => wanted.push(one),
      onRefused: failure => refused.push(failure),
    }),
  )
  return { memory, till, undoing, asked, refused, wanted, script }
}

const sold = () => {
  const own = start()
  own.till.setState({ lastSale: lastSaleOf({ order, changeMinor: 400 }, false) })
  return own
}

describe('undoing the last sale', () => {
  it('asks for confirmation once, then shows what to refund and how', async () => {
    const { till, undoing, asked } = sold()
    undoing.ask()
    expect(asked).toEqual([])
    await undoing.confirm()
    expect(till.getState()).toMatchObject({
      lastSale: undefined,
      undo: { is: 'done', number: 'T03-000123', back: [{ method: 'cash', amountMinor: 5_600 }] },
    })
    undoing.dismiss()
    expect(till.getState().undo).toBeUndefined()
  })

  it('dismisses the prompt when the cashier keeps selling, but never a refund due', async () => {
    const { till, undoing } = sold()
    undoing.ask()
    undoing.goOn()
    expect(till.getState().undo).toBeUndefined()
    undoing.ask()
    await undoing.confirm()
    undoing.goOn()
    expect(till.getState().undo).toMatchObject({ is: 'done' })
  })

  it('never voids twice, whether after a double confirmation or a lost response', async () => {
    const { till, undoing, asked, script } = sold()
    script.send = () => {
      throw new Disconnected(true)
    }
    undoing.ask()
    await Promise.all([undoing.confirm(), undoing.confirm()])
    expect(asked).toEqual(['void', 'settle'])
    expect(till.getState().undo?.is).toBe('done')
  })

  it('resumes an undo in progress after a reload', async () => {
    const first = sold()
    first.undoing.ask()
    first.till.setState(({ undo }) => ({ undo: undo && { ...undo, is: 'sending' } }))
    const again = start(first.memory)
    await again.undoing.resume()
    expect(again.asked).toEqual(['settle'])
    expect(again.till.getState().undo?.is).toBe('done')
  })

  it('reports why it was refused, and leaves the sale unchanged', async () => {
    const { till, undoing, refused, script } = sold()
    script.send = () => {
      throw new Refusal('GIFT_TOO_LOW', { code: 'G-1', balanceMinor: 0, currency: 'EUR' })
    }
    undoing.ask()
    await undoing.confirm()
    expect(refused).toMatchObject([{ code: 'GIFT_TOO_LOW' }])
    expect(till.getState()).toMatchObject({ undo: undefined, lastSale: { number: 'T03-000123' } })
  })

  it('waits for supervisor approval after the time limit, then retries the same step', async () => {
    const { till, undoing, wanted, script } = sold()
    script.send = () => {
      throw new Refusal('APPROVAL_NEEDED', {})
    }
    undoing.ask()
    const asked = till.getState().undo
    await undoing.confirm()
    expect(wanted).toMatchObject([{ step: 'void', about: 'order' }])
    expect(till.getState().undo).toEqual(asked)
    delete script.send
    wanted[0]?.go('yes')
    await vi.waitFor(() => expect(till.getState().undo?.is).toBe('done'))
  })

  it('releases a reservation, and does nothing if there is no sale or it is an invoice', async () => {
    const { till, undoing, asked } = sold()
    till.setState(({ lastSale }) => ({ lastSale: lastSale && { ...lastSale, as: 'invoice' } }))
    undoing.ask()
    expect(till.getState().undo).toBeUndefined()
    till.setState(({ lastSale }) => ({ lastSale: lastSale && { ...lastSale, as: 'reserved' } }))
    undoing.ask()
    await undoing.confirm()
    expect(asked).toEqual(['release'])
  })
})

it('refunds all cash as one amount, and each card separately', () => {
  const part = (method: 'cash' | 'card', amountMinor: number) => ({ ...back, method, amountMinor })
  const parts = [part('cash', 10_00), part('card', 5_00), part('cash', 2_50), part('card', 7_00)]
  expect(handedBack(parts).map(({ method, amountMinor }) => `${method} ${amountMinor}`)).toEqual([
    'cash 1250',
    'card 500',
    'card 700',
  ])
})
