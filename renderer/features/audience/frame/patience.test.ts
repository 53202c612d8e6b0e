import { expect, it } from 'vitest'
import { type IdleStatus, nextEnding } from './patience'

const after = (change: Partial<IdleStatus>) =>
  nextEnding({
    isShared: true,
    idleMs: 180_000,
    touchedAt: 0,
    deadlineAt: undefined,
    hasBegun: false,
    view: 'programme',
    service: undefined,
    ...change,
  })

it('prompts before discarding a basket, sign-in or form, and resets the programme without prompting', () => {
  expect(after({ hasBegun: true, deadlineAt: 100_000 })).toEqual({ of: 'basket', at: 100_000, askAt: 70_000 })
  for (const change of [{ hasBegun: true, deadlineAt: 600_000 }, { view: 'sign-in' as const }])
    expect(after(change)).toEqual({ of: 'visit', at: 180_000, askAt: 150_000 })
  expect(after({})).toEqual({ of: 'visit', at: 180_000 })
})

it('hides an order on the kiosk after 20 seconds, and allows 20 more to ask for extra time', () => {
  const showsOrder: Partial<IdleStatus>[] = [
    { service: 'reserved' },
    { service: 'at-counter' },
    { view: 'collect' },
  ]
  for (const change of showsOrder) expect(after(change)).toEqual({ of: 'visit', at: 40_000, askAt: 20_000 })
  expect(after({ service: 'reserved', idleMs: 30_000 })).toEqual({ of: 'visit', at: 30_000, askAt: 15_000 })
})

it('resets for the next customer soon after printing tickets or a slip, but never interrupts a payment', () => {
  for (const service of ['printed', 'slip'] as const)
    expect(after({ service })).toEqual({ of: 'visit', at: 15_000 })
  expect(after({ service: 'working', hasBegun: true })).toBeUndefined()
})

it('does not time out on a customer’s own phone until the basket is about to expire', () => {
  expect(after({ isShared: false, view: 'collect' })).toBeUndefined()
  expect(after({ isShared: false, hasBegun: true, service: 'reserved' })).toBeUndefined()
  expect(after({ isShared: false, hasBegun: true })).toBeUndefined()
  expect(after({ isShared: false, touchedAt: undefined, deadlineAt: 600_000 })).toMatchObject({
    askAt: 570_000,
  })
})
