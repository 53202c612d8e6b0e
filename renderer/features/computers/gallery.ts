import type { Stop, Topology } from '#shared/computers/topology'
import { type Recording, recordedAt } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { notUp, signedOut, unreachable, withStatus } from '../../gallery/troubles'
import { copy, follower, leader, onlyTill, topologyOf } from './example-topologies'
import { secondClusterStates } from './second-cluster/gallery'

const main = ['Weighroom']
const two = ['Weighroom', 'Studio']
const off = { isOn: false, heardAt: recordedAt }
const waiting = { node: 'waiting', isThis: true } as const
const heir = { name: 'Foyer', isThis: true, until: recordedAt }
const switchOn: Stop = { is: 'switch-on', names: main, needed: 1 }

const three = topologyOf('three', [leader, follower, follower, onlyTill, { ...onlyTill, ...off }])
const undecided = topologyOf('copy', [leader, copy, { role: 'till' }], { asksForVotes: true })
const stoppedBy = (stop: Stop) => topologyOf('copy', [off, { ...copy, ...waiting }], { stop, heir })
const mainOff = stoppedBy(switchOn)
const onlyOneOff = topologyOf('one', [off, { ...onlyTill, isThis: true }], { stop: switchOn })
const twoOff = topologyOf('three', [off, waiting, off], { stop: { ...switchOn, names: two }, heir })
const asking = topologyOf(
  'copy',
  [
    { node: 'asking', isThis: true },
    { role: 'copy', ...off },
  ],
  { stop: { is: 'asking', names: ['Foyer'], since: recordedAt } },
)

/** Assigns one of the recorded nodes to each computer that stores data. */
function spreadNodes({ answers }: Recording, topology: Topology): void {
  const holders = topology.computers.filter(({ role }) => role !== 'till')
  const health = answers['cluster.health']
  const status = answers['system.status'].value
  health.runBy = topology.isShared ? 'computers' : 'inviting-till'
  if (topology.stop) status.phase = 'no-quorum'
  for (const { nodes } of [health, status]) {
    nodes.length = holders.length
    for (const [at, { name, isOn }] of holders.entries())
      Object.assign(nodes[at] ?? {}, { name, computer: name, answers: isOn })
  }
  health.nodes = health.nodes.map(node => (node.answers ? node : unreachable(node, recordedAt)))
  const standby = holders[1]?.role === 'copy' && health.nodes.pop()
  if (standby) health.standby = standby.answers ? { ...standby, role: 'learner' } : standby
}

type GalleryLocation = Omit<GalleryState, 'shows'>
const health: GalleryLocation = { path: '/cluster/health' }
const counter: GalleryLocation = { path: '/counter/:seated', role: 'cashier' }
const starting: GalleryLocation = { ...notUp, ...withStatus({ phase: 'starting' }) }
const repair = (stage: string): GalleryLocation => ({
  ...starting,
  remembers: { 'ticketcd.repair': `"${stage}"` },
})

const at = (place: GalleryLocation, topology: Topology, shows: GalleryState['shows']): GalleryState => ({
  change: recording => spreadNodes(recording, topology),
  ...place,
  answers: { ...place.answers, 'standstill.topology': topology },
  shows,
})

export const states: Record<string, GalleryState> = {
  ...secondClusterStates,
  'computers/empty': at(
    health,
    topologyOf('one', [leader], { isShared: true }),
    words => words.computersText.safer.second,
  ),
  'computers/one': at(health, topologyOf('one', [leader, onlyTill, onlyTill]), words =>
    words.computersText.way.one('Weighroom'),
  ),
  'computers/copy': at(
    health,
    topologyOf('copy', [
      leader,
      { ...copy, behind: 3 },
      { ...onlyTill, isThroughFirst: true, reaches: main },
    ]),
    words => words.computersText.throughFirst(['Studio']),
  ),
  'computers/copy-silent': at(health, topologyOf('copy', [leader, { role: 'copy', ...off }]), words =>
    words.appText.chip.computers(1, 2),
  ),
  'computers/joining': at(
    health,
    topologyOf('one', [leader, { role: 'till', node: 'copying', behind: 12_400 }], {
      isShared: true,
      isChanging: true,
    }),
    words => words.computersText.safer.changing,
  ),
  'computers/votes': at(health, undecided, words => words.computersText.votes.question),
  'computers/full': at(health, three, words => words.computersText.way.three),
  'computers/failing': at(
    health,
    topologyOf('three', [leader, follower, off]),
    words => words.computersText.way.short,
  ),
  'computers/only-copy-silent': at(health, onlyOneOff, words => words.computersText.backupThere(main)),
  'tills/votes': at({ path: '/cluster/tills' }, undecided, words => words.computersText.votes.question),
  'maintenance/computers': at(
    { path: '/cluster/maintenance' },
    three,
    words => words.computersText.maintenance,
  ),
  'standstill/counter': at(counter, mainOff, words => words.standstillText.switchOn(main)),
  'standstill/sign-in': at(signedOut, asking, words => words.standstillText.sellHere),
  'standstill/switch-on': at(starting, twoOff, words => words.standstillText.switchOnSome(two, 1)),
  'standstill/starting': at(starting, stoppedBy({ is: 'starting' }), words => words.standstillText.starting),
  'standstill/asking': at(starting, asking, words => words.standstillText.sellHere),
  'standstill/damaged': at(
    counter,
    stoppedBy({ is: 'damaged', names: main }),
    words => words.standstillText.damagedNext,
  ),
  'standstill/taking-over': at(
    starting,
    stoppedBy({ is: 'taking-over' }),
    words => words.standstillText.takingOver,
  ),
  'standstill/shut-out': at(counter, stoppedBy({ is: 'shut-out' }), words => words.standstillText.enterCode),
  'standstill/clone': at(starting, stoppedBy({ is: 'clone' }), words => words.standstillText.clone),
  'standstill/kept-out': at(
    { ...notUp, ...withStatus({ phase: 'kept-out' }) },
    onlyOneOff,
    words => words.standstillText.onlyCopy,
  ),
  'repair/locked': at(repair('locked'), mainOff, words => words.standstillText.unlock.about),
  'repair/take-over': at(repair('unlocked'), mainOff, words => words.standstillText.takeOver.go(main)),
  'repair/elsewhere': at(repair('unlocked'), { ...mainOff, heir: { name: 'Studio', isThis: false } }, words =>
    words.standstillText.takeOver.there('Studio'),
  ),
  'repair/no-copy': at(repair('unlocked'), onlyOneOff, words => words.standstillText.restore.about),
}
