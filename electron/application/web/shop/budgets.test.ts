import { EventEmitter } from 'node:events'
import type { ServerResponse } from 'node:http'
import { expect, it } from 'vitest'
import { createBudgets } from './budgets'

const caller = (address: string, visitKey?: string) => ({ address, visitKey, origin: '' })
const newResponse = () => new EventEmitter() as ServerResponse

/** How many of 6,000 attempts are let through. */
const allowed = (attempt: (n: number) => unknown) =>
  Array.from({ length: 6_000 }).filter((_, n) => {
    try {
      return attempt(n) !== false
    } catch (error) {
      return (error as { code?: string }).code !== 'TOO_MANY_TRIES'
    }
  }).length

it('stops a greedy visit without locking out the crowd at its address, and starts afresh after ten seconds', () => {
  let nowMs = 0
  const { spend } = createBudgets({ monotonic: () => nowMs })
  expect(allowed(() => spend(caller('office', 'greedy')))).toBe(200)
  expect(allowed(n => spend(caller('office', `visit ${n}`)))).toBe(4_800)
  expect(allowed(() => spend(caller('home')))).toBe(5_000)
  nowMs = 10_000
  expect(allowed(() => spend(caller('office', 'greedy')))).toBe(200)
})

it('limits the open requests of an address, and those of all who wait, until they close', () => {
  const { mayOpen, mayWait } = createBudgets({ monotonic: () => 0 })
  const first = newResponse()
  mayOpen(caller('office'), first)
  expect(allowed(() => mayOpen(caller('office'), newResponse()))).toBe(1_499)
  first.emit('close')
  expect(allowed(() => mayOpen(caller('office'), newResponse()))).toBe(1)
  expect(allowed(() => mayWait(newResponse()))).toBe(2_500)
  expect(allowed(n => mayOpen(caller(`home ${n}`), newResponse()))).toBe(6_000)
})
