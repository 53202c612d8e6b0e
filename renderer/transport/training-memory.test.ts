import { expect, it } from 'vitest'
import { changeMemory } from './training-memory'

it('keeps a window’s stored state for real sales and for training separate, across any number of reloads', () => {
  const real = { 'ticketcd.session': 'token', 'ticketcd.till': 'a real sale' }
  const kept = new Map(Object.entries(real))
  const load = () =>
    changeMemory({
      length: kept.size,
      key: n => [...kept.keys()][n] ?? null,
      getItem: name => kept.get(name) ?? null,
      setItem: (name, text) => kept.set(name, text),
      removeItem: name => kept.delete(name),
    })
  kept.set('ticketcd.training', 'id')
  load()
  expect([kept.get('ticketcd.session'), kept.get('ticketcd.till')]).toEqual(['token', undefined])
  kept.set('ticketcd.till', 'a practice sale').set('ticketcd.steps', 'a practice refund')
  load()
  expect(kept.get('ticketcd.till')).toBe('a practice sale')
  kept.delete('ticketcd.training')
  load()
  load()
  expect(Object.fromEntries(kept)).toEqual(real)
})
