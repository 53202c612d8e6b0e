import type { TerminalStatus } from '#shared/base/system-contract'
import { Refusal } from '#shared/contract/refusals'
import { recordedAt } from '../recording'
import type { State } from '../state'
import { loseQuorum } from './troubles'

const withStatus = (status: Partial<TerminalStatus>): Pick<State, 'change'> => ({
  change: ({ answers }) => Object.assign(answers['system.status'].value, status),
})
const signedOut = { path: '/', role: 'nobody' } as const
const notUp = { ...signedOut, answers: { 'system.welcome': new Refusal('STARTING', {}) } }
const cause = { code: 'shut-out', detail: '' } as const

export const clusterStates: Record<string, State> = {
  'sign-in/full': { ...signedOut, shows: ({ signInText }) => signInText.tours.cashier.title },
  'first-start/empty': {
    ...signedOut,
    change: ({ answers }) => Object.assign(answers['system.welcome'], { empty: true }),
    shows: ({ firstStartText }) => firstStartText.title,
  },
  'starting/full': {
    ...notUp,
    ...withStatus({ phase: 'starting', starting: 'Starting 3 etcd nodes on this computer' }),
    shows: () => '3 etcd',
  },
  'kept-out/failing': {
    ...notUp,
    ...withStatus({
      phase: 'kept-out',
      nodes: [{ name: 'foyer', endpoint: '', answers: false, leader: false, cause }],
    }),
    shows: ({ connectionText }) => connectionText.problems[cause.code].next,
  },
  'rescue/failing': {
    ...notUp,
    ...withStatus({
      phase: 'starting',
      notStarted: 'The embedded cluster does not start. Too few of its nodes answered within 30 s.',
    }),
    answers: {
      ...notUp.answers,
      'rescue.nodes': {
        nodes: [
          { name: 'node-1', data: 'whole', lacks: 2 },
          { name: 'node-2', data: 'none' },
        ],
      },
      'rescue.backups': { folder: '/srv/foyer', backups: [] },
    },
    shows: ({ rescueText }) => rescueText.nodes.sales(2),
  },
  'closing/full': {
    ...signedOut,
    ...withStatus({ closing: ['T02', 'T03'] }),
    shows: ({ closingText }) => closingText.title,
  },
  'health/full': { path: '/cluster/health', shows: ({ healthText }) => healthText.mayFail.question },
  'health/no-quorum': {
    path: '/cluster/health',
    change: loseQuorum,
    shows: ({ healthText }) => healthText.canSell.noQuorum(1, 3, 2),
  },
  'health/users': {
    path: '/cluster/health',
    change: ({ answers }) => {
      for (const node of answers['cluster.health'].nodes) node.findings = [{ is: 'users-read-too-much' }]
    },
    shows: ({ findingText }) => findingText['users-read-too-much'].next,
  },
  'backups/full': { path: '/cluster/backups', shows: ({ backupsText }) => backupsText.list.restore },
  'backups/failing': {
    path: '/cluster/backups',
    change: ({ answers }) =>
      Object.assign(answers['backups.state'], {
        problem: { reason: 'silent', at: recordedAt, detail: '/srv/foyer does not answer.' },
      }),
    shows: ({ backupsText }) => backupsText.problems.silent.what,
  },
  'backups/forbidden': {
    path: '/cluster/backups',
    change: ({ answers }) =>
      Object.assign(answers['backups.state'], {
        isForbidden: true,
        runBy: 'others',
        nextAt: undefined,
        backups: [],
      }),
    shows: ({ backupsText }) => backupsText.problems['not-root'].what,
  },
  'proof/full': { path: '/cluster/proof', shows: ({ proofText }) => proofText.well },
  'proof/empty': {
    path: '/cluster/proof',
    answers: { 'proof.state': {} },
    shows: ({ proofText }) => proofText.never,
  },
  'maintenance/full': {
    path: '/cluster/maintenance',
    shows: ({ maintenanceText }) => maintenanceText.tasks.drill.says,
  },
  'tills/update': {
    path: '/cluster/tills',
    ...withStatus({ newerVersion: '1.0.0' }),
    answers: {
      'updates.state': {
        version: '0.9.0',
        source: '/srv/foyer',
        newer: { version: '1.0.0', canInstall: true },
        problem: 'show',
      },
    },
    shows: ({ updatesText }) => updatesText.problems.show.what,
  },
  'access/full': { path: '/cluster/access', shows: ({ accessText }) => accessText.inUse.own },
}
