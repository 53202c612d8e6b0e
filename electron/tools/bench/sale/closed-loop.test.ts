import { setImmediate, setTimeout } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { closedLoop } from './closed-loop'

it('starts each client’s next operation when the previous one finishes, never two concurrently', async () => {
  const clients = [
    { running: 0, done: 0 },
    { running: 0, done: 0 },
  ]
  const { latenciesMs, elapsedMs } = await closedLoop(clients, 500, async client => {
    expect(++client.running).toBe(1)
    await setImmediate()
    client.running--
    client.done++
  })
  expect(elapsedMs).toBeCloseTo(500)
  for (const { done } of clients) expect(done).toBeGreaterThan(1)
  // Operations that ended after the time was up do not count.
  const done = clients.reduce((sum, client) => sum + client.done, 0)
  expect(latenciesMs.length).toBeLessThanOrEqual(done)
  expect(latenciesMs.length).toBeGreaterThanOrEqual(done - clients.length)
})

it('stops all clients when the first runs out of work', async () => {
  const things = new Map([
    ['early', 3],
    ['late', Number.POSITIVE_INFINITY],
  ])
  const { elapsedMs } = await closedLoop([...things.keys()], 60_000, client => {
    const left = things.get(client) ?? 0
    things.set(client, left - 1)
    return left > 0 ? setImmediate() : undefined
  })
  expect(elapsedMs).toBeLessThan(60_000)
})

it('lasts until its first operation is done, however slow that is', async () => {
  const { latenciesMs, elapsedMs } = await closedLoop(['only'], 30, () => setTimeout(60))
  expect(latenciesMs).toHaveLength(1)
  expect(elapsedMs).toBeGreaterThan(30)
})
