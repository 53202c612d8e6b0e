import { expect, it } from 'vitest'
import { emptyPlan } from '#shared/halls/plan'
import { keptLines } from './kept-lines'

it('undoes and redoes typed lines together with their plan', () => {
  const stored = new Map<string, string>()
  const kept = keptLines(
    { getItem: key => stored.get(key) ?? null, setItem: stored.set.bind(stored) },
    'hall',
  )
  const [first, second] = [{ ...emptyPlan }, { ...emptyPlan }]
  kept.take('A 4', emptyPlan, first)
  kept.setDraft('A-B 4')
  kept.take('A-B 4', first, second)
  kept.follow(first)
  expect([kept.used(), kept.draft()]).toEqual(['A 4', ''])
  kept.follow(second)
  expect(kept.used()).toBe('A-B 4')
})
