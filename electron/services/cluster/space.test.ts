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

it('leaves out the quota of an own node that is down, if its next start raises it', () => {
  const quotaAfterStop = (dbInUseBytes: number) => {
    const spaceOf = watchSpace({
      dataDir: undefined,
      growsAtStart: true,
      fillings: keptInMemory(),
      clock,
      log,
    })
    const silent = { name: 'a', answers: false, votes: true, findings: [] }
    const small = { ...silent, answers: true, dbInUseBytes, quotaBytes: 100 }
    spaceOf([small, { ...small, name: 'b' }])
    return spaceOf([silent, { ...small, name: 'b', quotaBytes: 200 }])
  }
  expect(quotaAfterStop(99)).toMatchObject({ limitBytes: 200, space: { quotaBytes: 200 } })
  expect(quotaAfterStop(40)).toMatchObject({ limitBytes: 100, space: { quotaBytes: 100 } })
})
