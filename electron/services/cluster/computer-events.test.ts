import { expect, it } from 'vitest'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import { topologyOf } from '../../tools/testing/topology'
import { addsToComputers, ComputerChanges } from './computer-events'

const withCopy = (Foyer: Partial<VenueComputer> = {}) =>
  topologyOf({ Office: {}, Foyer: { role: 'copy', ...Foyer } })

/** The samples are one second apart. */
function story(...looks: Topology[]): string[] {
  const changes = new ComputerChanges()
  return looks.flatMap((look, at) => changes.since(look, at * 1000)).map(one => Object.values(one).join(' '))
}

it('reports the life cycle of a standby', () => {
  expect(
    story(
      topologyOf({ Office: {} }),
      withCopy({ name: 'pc-7', till: undefined, role: 'till' }),
      withCopy(),
      withCopy({ node: 'stopped', isInDrill: true }),
      withCopy({ node: 'stopped' }),
      withCopy(),
      withCopy({ isOn: false }),
      withCopy(),
      withCopy({ node: 'lost' }),
      topologyOf({ Office: {} }),
    ),
  ).toEqual([
    'computer-joined Foyer',
    'now-copy Foyer',
    'drill Foyer',
    'node-back Foyer 2000',
    'node-silent Foyer',
    'node-back Foyer 1000',
    'node-failed Foyer',
    'shut-out Foyer',
  ])
})

it('reports only the final result when voting roles change', () => {
  const three = topologyOf({ Office: {}, Foyer: {}, Bar: {} }, { way: 'three' })
  expect(
    story(
      three,
      topologyOf({ Office: {}, Foyer: { role: 'till' }, Bar: { role: 'till' } }, { isChanging: true }),
      topologyOf({ Office: {}, Foyer: { role: 'copy' }, Bar: { role: 'till' } }),
    ),
  ).toEqual(['now-main Office', 'now-copy Foyer', 'now-till Bar'])
  expect(addsToComputers({ is: 'left', node: 'Bar' }, three)).toBe(false)
})

it('reports no fault for an election, a rename, or a client-only till that is off', () => {
  expect(story(withCopy(), withCopy({ node: 'waiting' }), withCopy({ name: 'Bar' }))).toEqual([])
  const till = { role: 'till', keepsData: false } as const
  expect(story(withCopy(till), withCopy({ ...till, isOn: false }), withCopy(till))).toEqual([])
})
