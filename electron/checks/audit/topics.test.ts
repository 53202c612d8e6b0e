import { expect, it } from 'vitest'
import { sentences } from './rules'
import { topics } from './topics'

it('has a question for every rule, so that no violation is left out of a proof', () => {
  expect([...topics.keys()].sort()).toEqual([...sentences.keys()].sort())
})
