import { expect, it } from 'vitest'
import { sentences } from './rules'
import { topics } from './topics'

it('has a topic for every rule, so that an integrity check omits no violation', () => {
  expect([...topics.keys()].sort()).toEqual([...sentences.keys()].sort())
})
