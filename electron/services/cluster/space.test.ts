import { expect, it } from 'vitest'
import { systemClock as clock } from '../../platform/clock'
import { keptInMemory } from '../../tools/testing/kept'
import { quietLog as log } from '../../tools/testing/log'
import { watchSpace } from './space'

it('still uses the smallest quota while its node is unreachable', () => {
  const spaceOf = watchSpace({ dataDir: undefined, fillings: keptInMemory(), clock, log })
  const silent = { name: 'a', answers: false, votes: true, findings: [] }
  const small = { ...silent, answers: true, dbInUseBytes: 60, quotaBytes: 100 }
  const large = { ...small, name: 'b', quotaBytes: 200 }
  const looks = [small, silent, { ...small, quotaBytes: 200 }]
  expect(looks.map(node => spaceOf([node, large]).space.quotaBytes)).toEqual([100, 100, 200])
})

it('ignores the quota of a managed node that is down, if a restart will raise it', () => {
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

it.each([
  ['for a larger quota', 'a', [100, 100, 100, 200]],
  ['by hand', undefined, [100, 200, 200, 200]],
])('never lets the limit drop while a node restarts %s', (_, pausing, limits) => {
  const spaceOf = watchSpace({ dataDir: undefined, growsAtStart: true, fillings: keptInMemory(), clock, log })
  const silent = { name: 'a', answers: false, votes: true, findings: [] }
  const back = { ...silent, answers: true, dbInUseBytes: 99 }
  const looks = [{ ...back, quotaBytes: 100 }, silent, back, { ...back, quotaBytes: 200 }]
  const raised = { ...back, name: 'b', quotaBytes: 200 }
  expect(looks.map(node => spaceOf([node, raised], pausing).space.quotaBytes)).toEqual(limits)
})
