import { expect, it } from 'vitest'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import { addsToComputers, ComputerChanges } from './computer-events'

const venue = (
  computers: Record<string, Partial<VenueComputer>>,
  rest: Partial<Topology> = {},
): Topology => ({
  way: 'copy',
  isShared: true,
  canSell: true,
  mayFail: 0,
  votes: 1,
  isChanging: false,
  asksForVotes: false,
  computers: Object.entries(computers).map(([name, own]) => ({
    id: name,
    name,
    till: name,
    isThis: false,
    role: 'voter',
    keepsData: true,
    isOn: true,
    node: 'follows',
    reaches: [],
    ...own,
  })),
  ...rest,
})
const withCopy = (Foyer: Partial<VenueComputer> = {}) =>
  venue({ Office: {}, Foyer: { role: 'copy', ...Foyer } })

/** The samples are one second apart. */
function story(...looks: Topology[]): string[] {
  const changes = new ComputerChanges()
  return looks.flatMap((look, at) => changes.since(look, at * 1000)).map(one => Object.values(one).join(' '))
}

it('reports the life cycle of a standby', () => {
  expect(
    story(
      venue({ Office: {} }),
      withCopy({ name: 'pc-7', till: undefined, role: 'till' }),
      withCopy(),
      withCopy({ node: 'stopped', isInDrill: true }),
      withCopy({ node: 'stopped' }),
      withCopy(),
      withCopy({ isOn: false }),
      withCopy(),
      withCopy({ node: 'lost' }),
      venue({ Office: {} }),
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
  const three = venue({ Office: {}, Foyer: {}, Bar: {} }, { way: 'three' })
  expect(
    story(
      three,
      venue({ Office: {}, Foyer: { role: 'till' }, Bar: { role: 'till' } }, { isChanging: true }),
      venue({ Office: {}, Foyer: { role: 'copy' }, Bar: { role: 'till' } }),
    ),
  ).toEqual(['now-main Office', 'now-copy Foyer', 'now-till Bar'])
  expect(addsToComputers({ is: 'left', node: 'Bar' }, three)).toBe(false)
})

it('reports no fault for an election, a rename, or a client-only till that is off', () => {
  expect(story(withCopy(), withCopy({ node: 'waiting' }), withCopy({ name: 'Bar' }))).toEqual([])
  const till = { role: 'till', keepsData: false } as const
  expect(story(withCopy(till), withCopy({ ...till, isOn: false }), withCopy(till))).toEqual([])
})
