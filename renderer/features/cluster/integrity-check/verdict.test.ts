import { expect, it } from 'vitest'
import { verdictOf } from './verdict'

it('does not give the all-clear if a till has not reported its data', () => {
  const terminals = { same: ['T01'], differ: [], silent: [] as string[] }
  expect(verdictOf({ found: {}, terminals }).says).toBe('No problems found')
  expect(verdictOf({ found: {} }).says).toBe('No problems found in the data, but the tills were not checked')
  const silent = ['T02', 'T03']
  expect(verdictOf({ found: {}, terminals: { ...terminals, silent } }).says).toBe(
    'No problems found in the data, but 2 tills did not respond',
  )
  expect(verdictOf({ found: { money: 2 }, terminals: { ...terminals, silent } }).says).toBe(
    '2 problems found',
  )
})

it('warns while a restore has unresolved conflicts, but only mentions permanent gaps', () => {
  const integrityCheck = { found: {}, terminals: { same: ['T01'], differ: [], silent: [] } }
  const gaps = { tills: [], sales: [], conflicts: 0, skippedZ: [{ from: 6, to: 6 }], strayCash: [] }
  expect(verdictOf({ ...integrityCheck, leftOpen: { ...gaps, conflicts: 1 } }).ink).toBe('text-warn')
  expect(verdictOf({ ...integrityCheck, leftOpen: gaps })).toMatchObject({
    says: 'No problems found, apart from gaps left by a restore',
    ink: 'text-ok',
  })
})
