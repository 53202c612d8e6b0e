import { expect, it } from 'vitest'
import { systemClock as clock } from '../../terminal/clock'
import { keptInMemory } from '../../testing/kept'
import { quietLog as log } from '../../testing/log'
import { watchSpace } from './space'

it('keeps to the smallest quota while its node is silent', () => {
  const spaceOf = watchSpace({ dataDir: undefined, fillings: keptInMemory(), clock, log })
  const silent = { name: 'a', answers: false, votes: true, findings: [] }
  const small = { ...silent, answers: true, dbInUseBytes: 60, quotaBytes: 100 }
  const large = { ...small, name: 'b', quotaBytes: 200 }
  const looks = [small, silent, { ...small, quotaBytes: 200 }]
  expect(looks.map(node => spaceOf([node, large]).space.quotaBytes)).toEqual([100, 100, 200])
})
