import { expect, it } from 'vitest'
import { nextEnding, type Standing } from './patience'

const after = (change: Partial<Standing>) =>
  nextEnding({
    isShared: true,
    idleMs: 180_000,
    touchedAt: 0,
    deadlineAt: undefined,
    hasBegun: false,
    isReading: false,
    service: undefined,
    ...change,
  })

it('asks before a basket, a sign-in or a form is lost, and clears the programme without a question', () => {
  expect(after({ hasBegun: true, deadlineAt: 100_000 })).toEqual({ of: 'basket', at: 100_000, askAt: 70_000 })
  for (const change of [
    { hasBegun: true, deadlineAt: 600_000 },
    { isReading: true },
    { service: 'reserved' as const },
  ])
    expect(after(change)).toEqual({ of: 'visit', at: 180_000, askAt: 150_000 })
  expect(after({})).toEqual({ of: 'visit', at: 180_000 })
})

it('is ready for the next visitor soon after the tickets, but never ends a payment', () => {
  expect(after({ service: 'printed' })).toEqual({ of: 'visit', at: 15_000 })
  expect(after({ service: 'working', hasBegun: true })).toBeUndefined()
})

it('leaves a visitor’s own telephone alone, unless it holds places or is signed in', () => {
  expect(after({ isShared: false, isReading: true })).toBeUndefined()
  expect(after({ isShared: false, hasBegun: true, service: 'reserved' })).toBeUndefined()
  expect(after({ isShared: false, hasBegun: true })).toMatchObject({ askAt: 150_000 })
})
