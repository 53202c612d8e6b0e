import { expect, it } from 'vitest'
import { type StateSpace, walk } from './search'

it('ends a random walk through a model that has a cycle', () => {
  let visits = 0
  const toggle: StateSpace<boolean> = {
    first: false,
    stepsFrom: isOn => [{ says: 'toggle', after: !isOn }],
    whatIsWrong: () => (++visits > 10_000 ? 'the walk did not end' : undefined),
    nameOf: String,
  }
  expect(walk(toggle, () => 0)).toEqual({ steps: 1_000, violation: undefined })
})
