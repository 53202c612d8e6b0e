import { coded } from '#shared/languages/coded'
import { withoutFoyer } from '../../gallery/absent-till'
import type { GalleryState } from '../../gallery/state'
import { loseQuorum, notUp, withStatus } from '../../gallery/troubles'
import { topologyOf } from '../computers/example-topologies'

const doubtfulDate = { shownAt: '2031-03-12T09:00:00.000Z', trustedAt: '2026-03-12T09:00:00.000Z' }

export const states: Record<string, GalleryState> = {
  'starting/full': {
    ...notUp,
    ...withStatus({ phase: 'starting', starting: coded.start.startingNodes() }),
    shows: ({ messages }) => messages.start.startingNodes,
  },
  'health/full': { path: '/cluster/health', shows: ({ healthText }) => healthText.mayFail.question },
  'health/empty': {
    path: '/cluster/health',
    change: ({ answers }) => answers['cluster.health'].nodes.splice(1),
    answers: { 'cluster.history': { points: [] } },
    shows: ({ healthText }) => healthText.drill.alone,
  },
  'health/own-etcd': {
    path: '/cluster/health',
    change({ answers: { 'cluster.health': health } }) {
      const known = { votes: true, findings: [] }
      health.runBy = 'others'
      health.nodes = [
        ...health.nodes.map((node, at) => ({
          ...node,
          index: 12_480_311,
          endpoint: `https://192.0.2.${at + 11}:2379`,
        })),
        { ...known, name: 'node-4', answers: true, endpoint: 'https://192.0.2.14:2379', roundTripMs: 4 },
        { ...known, name: 'node-5', answers: false, computer: 'etcd-5.example' },
      ]
    },
    answers: { 'standstill.topology': topologyOf('others', [], { isShared: false }) },
    shows: ({ healthText }) => healthText.notAsked,
  },
  'health/no-quorum': {
    path: '/cluster/health',
    change: loseQuorum,
    shows: ({ healthText }) => healthText.canSell.noQuorum(1, 3, 2),
  },
  'health/left-open': {
    path: '/cluster/health',
    change: withoutFoyer,
    shows: ({ paperNumbersText }) => paperNumbersText.due.says,
  },
  'health/wrong-clock': {
    path: '/cluster/health',
    ...withStatus({ clockDeviations: [{ terminalId: 'T02', aheadMs: 86_400_000, isSure: true }] }),
    shows: ({ appText }) => appText.chip.issues(1),
  },
  'health/date-after-gap': {
    path: '/cluster/health',
    ...withStatus({ dateDoubt: { ...doubtfulDate, why: 'gap' } }),
    shows: ({ healthText }) => healthText.date.says,
  },
  'health/date-jumped-at-counter': {
    path: '/counter',
    role: 'cashier',
    ...withStatus({ dateDoubt: { ...doubtfulDate, why: 'jump' } }),
    shows: ({ healthText }) => healthText.date.next,
  },
  'health/clocks-disagree-at-counter': {
    path: '/counter',
    role: 'cashier',
    ...withStatus({
      dateDoubt: { why: 'disagree', shownAt: doubtfulDate.trustedAt },
      clockDeviations: [{ terminalId: 'T02', aheadMs: 1_826 * 86_400_000, isSure: true }],
    }),
    shows: ({ healthText }) => healthText.date.correctThat,
  },
  'health/stays-full': {
    path: '/cluster/health',
    change({ answers }) {
      answers['system.status'].value.phase = 'full'
      const health = answers['cluster.health']
      for (const node of health.nodes) node.findings = [{ is: 'full' }]
      const problem = coded.cluster.staysFull()
      health.task = { task: { task: 'make-room' }, since: health.at, phase: 'failed', problem }
    },
    shows: ({ messages }) => messages.cluster.staysFull,
  },
  'health/making-room': {
    path: '/cluster/health',
    change(recording) {
      loseQuorum(recording)
      const { 'system.status': status, 'cluster.health': health } = recording.answers
      status.value.isMakingRoom = true
      const step = { is: 'enlarging', node: 'node-2' } as const
      health.task = { task: { task: 'make-room' }, since: health.at, phase: 'running', step }
    },
    shows: ({ healthText }) => healthText.canSell.makingRoom,
  },
  'health/room-made': {
    path: '/cluster/health',
    change({ answers: { 'cluster.health': health } }) {
      const room = { freedBytes: 4.1e8, usedBytes: 2.4e9, quotaBytes: 8 * 1024 ** 3, isRaised: true }
      health.task = { task: { task: 'make-room' }, since: health.at, phase: 'done', room }
    },
    shows: ({ maintenanceText }) => maintenanceText.tasks['make-room'].done,
  },
  'health/errors': {
    path: '/cluster/health',
    change({ answers: { 'cluster.health': health } }) {
      const { at } = health
      health.dataErrors = { by: 'backup', at, count: 17 }
      health.events.unshift(
        { id: 902, is: 'errors-found', at, figure: 17 },
        { id: 901, is: 'new-limit', at, figure: 8 * 1024 ** 3 },
      )
    },
    shows: ({ healthText }) => healthText.dataErrors.says(17),
  },
  'health/disk-full': {
    path: '/cluster/health',
    ...withStatus({ phase: 'disk-full' }),
    shows: ({ healthText }) => healthText.space.none,
  },
  'counter/disk-failed': {
    path: '/counter/:seated',
    role: 'cashier',
    ...withStatus({ phase: 'disk-failed' }),
    shows: ({ appText }) => appText['disk-failed'].title,
  },
  'counter/recovering': {
    path: '/counter/:seated',
    hasBasket: true,
    ...withStatus({ phase: 'recovering' }),
    shows: ({ appText }) => appText.recovering.title,
  },
  'health/space-ends': {
    path: '/cluster/health',
    change: ({ answers }) => {
      const sizes = { usedBytes: 3.1e9, fileBytes: 3.2e9, quotaBytes: 4 * 1024 ** 3 }
      answers['cluster.health'].space = { ...sizes, growthPerDayBytes: 8e6, seenMs: 7 * 86_400_000 }
    },
    shows: ({ healthText }) => healthText.spaceEnds.makeRoom,
  },
  'health/space-ends-with-silent-node': {
    path: '/cluster/health',
    change: ({ answers }) => {
      const health = answers['cluster.health']
      health.space = { usedBytes: 3.7e9, fileBytes: 3.7e9, quotaBytes: 4 * 1024 ** 3, seenMs: 0 }
      Object.assign(health.nodes.at(-1) ?? {}, { answers: false, findings: [{ is: 'silent' }] })
      health.mayFail = { computers: 0, nodes: 0 }
    },
    shows: ({ healthText }) => healthText.spaceEnds.makeRoomWithAll,
  },
  'health/users': {
    path: '/cluster/health',
    change: ({ answers }) => {
      for (const node of answers['cluster.health'].nodes) node.findings = [{ is: 'users-read-too-much' }]
    },
    shows: ({ findingText }) => findingText['users-read-too-much'].next,
  },
  'proof/full': { path: '/cluster/integrity', shows: ({ integrityCheckText }) => integrityCheckText.well },
  'proof/left-open': {
    path: '/cluster/integrity',
    change(recording) {
      withoutFoyer(recording)
      const strayCash = [{ shift: 22, amountMinor: 60_00, currency: 'EUR' }]
      const leftOpen = { tills: [], sales: [], conflicts: 0, skippedZ: [{ from: 20, to: 21 }], strayCash }
      Object.assign(recording.answers['integrityCheck.state'].result ?? {}, { leftOpen })
    },
    shows: ({ leftOpenText }) => leftOpenText.waiting.title,
  },
  'proof/gaps': {
    path: '/cluster/integrity',
    change({ answers }) {
      const leftOpen = { tills: [], sales: [], conflicts: 0, skippedZ: [{ from: 20, to: 20 }], strayCash: [] }
      Object.assign(answers['integrityCheck.state'].result ?? {}, { leftOpen })
    },
    shows: ({ integrityCheckText }) => integrityCheckText.wellButGaps,
  },
  'proof/store-full': {
    path: '/cluster/integrity',
    change: ({ answers }) =>
      Object.assign(answers['integrityCheck.state'].result ?? {}, { terminals: undefined }),
    shows: ({ integrityCheckText }) => integrityCheckText.unasked,
  },
  'proof/empty': {
    path: '/cluster/integrity',
    answers: { 'integrityCheck.state': {} },
    shows: ({ integrityCheckText }) => integrityCheckText.never,
  },
  'maintenance/full': {
    path: '/cluster/maintenance',
    shows: ({ maintenanceText }) => maintenanceText.tasks.drill.says,
  },
  'maintenance/room-made': {
    path: '/cluster/maintenance',
    change({ answers }) {
      const health = answers['cluster.health']
      const room = { freedBytes: 4.1e8, usedBytes: 2.4e9, quotaBytes: 8 * 1024 ** 3 }
      health.task = { task: { task: 'make-room' }, since: health.at, phase: 'done', room }
    },
    shows: ({ maintenanceText }) => maintenanceText.tasks['make-room'].done,
  },
  'keyspace/empty': { path: '/admin/keyspace', shows: ({ adminText }) => adminText.keyspace.notRun },
  'unreadable/empty': { path: '/admin/unreadable', shows: ({ adminText }) => adminText.unreadable.none },
}
