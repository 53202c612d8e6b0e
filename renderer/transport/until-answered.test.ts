import { expect, it } from 'vitest'
import { nextTryInMs, untilAnswered } from './until-answered'

it('retries after half a second, then backs off to a maximum of eight seconds', () => {
  expect([1, 2, 3, 4, 5, 6, 60].map(nextTryInMs)).toEqual([500, 1_000, 2_000, 4_000, 8_000, 8_000, 8_000])
})

it('reports each attempt, the time of the next one and the reason for the failure', async () => {
  const told: unknown[] = []
  const broken = new Error('no answer')
  const answers = [() => Promise.reject(broken), () => Promise.resolve('sold')]
  const answer = await untilAnswered(
    () => answers.shift()?.() ?? Promise.reject(new Error('asked too often')),
    {
      now: () => 1_000,
      wait: async ms => void told.push({ waited: ms }),
      onTry: () => told.push('try'),
      onNoAnswer: (nextTryAt, failure) => told.push({ nextTryAt, failure }),
    },
  )
  expect(answer).toBe('sold')
  expect(told).toEqual(['try', { nextTryAt: 1_500, failure: broken }, { waited: 500 }, 'try'])
})
