import { describe, expect, it, vi } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import { Refusal } from '#shared/contract/refusals'
import { createOutcomes } from '../../../sale/outcomes'
import { useDrawerQuestion } from '../../../stores/drawers'
import { Disconnected } from '../../../transport/failures'
import { anOrder } from '../testing/order'
import { createSteps, orderAfter } from './step-store'

type Settle = TerminalClient['orders']['settleStep']
const what = { orderId: 'order-1', act: 'void', did: 'Void' }

function page(settled: Awaited<ReturnType<Settle>>[] = [], memory = new Map<string, string>()) {
  const settleStep = vi.fn(async () => {
    const next = settled.shift()
    if (!next) throw new Disconnected(false)
    return next
  })
  const storage = {
    getItem: (name: string) => memory.get(name) ?? null,
    setItem: (name: string, text: string) => void memory.set(name, text),
    removeItem: (name: string) => void memory.delete(name),
  }
  const outcomes = createOutcomes({
    orders: { settleStep: settleStep as unknown as Settle },
    now: () => 0,
    wait: async () => {},
  })
  const screen = { address: '/orders/order-1' }
  const steps = createSteps({ outcomes, storage, address: () => screen.address })
  return { ...steps, outcomes, settleStep, memory, screen }
}

const order = anOrder()
const lost = () => Promise.reject(new Disconnected(true))

it('uses the order from a step’s response until the page’s own copy includes the step', () => {
  const step = { ...what, operationId: 'op-9' }
  const answer = { ...order, operations: ['op-9'] }
  const done = { is: 'done', step, order: answer, checked: false } as const
  expect(orderAfter(done, order)).toBe(answer)
  const later = { ...order, operations: ['op-9', 'op-10'] }
  expect(orderAfter(done, later)).toBe(later)
})

describe('a step on an order', () => {
  it('is done when its response arrives', async () => {
    const { run, store } = page()
    await run(what, async () => order)
    expect(store.getState()).toMatchObject({ is: 'done', order, checked: false })
  })

  it('does not prompt for a shift after the cashier has moved to another screen', async () => {
    const { run, screen } = page()
    await run(what, async () => {
      screen.address = '/counter'
      throw new Refusal('NO_SHIFT', { why: 'none' })
    })
    expect(useDrawerQuestion.getState().question).toBeUndefined()
  })

  it('keeps its id across retries, while a different action gets a new id', async () => {
    const { run } = page()
    const ids: string[] = []
    const refuse = async ({ operationId }: { operationId: string }) => {
      ids.push(operationId)
      throw new Refusal('NO_QUORUM', {})
    }
    await run(what, refuse)
    await run(what, refuse)
    await run({ ...what, act: 'refund' }, refuse)
    expect(ids[0]).toBe(ids[1])
    expect(ids[2]).not.toBe(ids[0])
  })

  it('resolves to the outcome confirmed by the terminal if the response is lost', async () => {
    const done = page([{ outcome: 'done', order }])
    await done.run(what, lost)
    expect(done.store.getState()).toMatchObject({ is: 'done', checked: true })
    const not = page([{ outcome: 'not-done' }])
    await not.run(what, () => Promise.reject(new Refusal('OUTCOME_UNKNOWN', {})))
    expect(not.store.getState()).toMatchObject({ is: 'not-done' })
  })

  it('reports the problem that must be fixed before the outcome can be determined', async () => {
    const whys: unknown[] = []
    const { run, store, settleStep, outcomes } = page([{ outcome: 'not-done' }])
    settleStep.mockRejectedValueOnce(new Refusal('UNREADABLE', { key: 'order:1' }))
    outcomes.calls.subscribe(calls =>
      whys.push(...Object.values(calls).map(call => call !== 'sent' && call.why)),
    )
    await run(what, lost)
    expect(whys).toContain('The value of “order:1” cannot be read. Call an admin.')
    expect(store.getState()).toMatchObject({ is: 'not-done' })
  })

  it('is checked only once, however often its page is opened', async () => {
    const memory = new Map<string, string>()
    void page([], memory).run(what, () => new Promise(() => {}))
    const { resume, settleStep } = page([{ outcome: 'done', order }], memory)
    await Promise.all([resume(), resume()])
    expect(settleStep).toHaveBeenCalledTimes(1)
  })

  it('runs only once, however often its button is pressed', async () => {
    const { run } = page()
    const send = vi.fn(async () => order)
    await Promise.all([run(what, send), run(what, send), run(what, send)])
    expect(send).toHaveBeenCalledTimes(1)
  })

  it('is checked after a page reload', async () => {
    const memory = new Map<string, string>()
    const before = page([], memory)
    void before.run(what, () => new Promise(() => {}))
    expect(memory.size).toBe(1)
    const after = page([{ outcome: 'done', order }], memory)
    await after.resume()
    expect(after.store.getState()).toMatchObject({ is: 'done', checked: true })
    expect(memory.size).toBe(0)
  })
})
