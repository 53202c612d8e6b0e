import type { MissingSales } from '#shared/backups/lost-sale'
import { stickDueMs } from '#shared/backups/stick'
import { isDiskPhase } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { ClusterFinding, ClusterHealth, ClusterTask } from '#shared/cluster/contract'
import { quorumOf } from '#shared/cluster/quorum'
import { isMakingRoom, littleLeft, spaceLeft } from '#shared/cluster/space-left'
import { lacksThirdVoter, type Topology } from '#shared/computers/topology'
import type { MailList } from '#shared/mail/contract'
import type { PaymentsState } from '#shared/payments/contract'
import {
  computersText,
  findingSentence,
  findingText,
  healthText,
  leftOpenText,
  mailText,
  paperNumbersText,
} from '../../../ui/text/later'
import { tillName } from '../../../ui/text/lost-sales'
import { holdersOf } from '../../computers/holders'
import { paymentTroubles } from '../../payments/troubles'
import { canBeDone } from '../maintenance/tasks'
import { oldBackupMs } from './answers'
import { foundAt, remedies } from './findings'

/** An issue that needs an admin's attention. */
export interface ToDo {
  is:
    | ClusterFinding['is']
    | 'second-cluster'
    | 'computers'
    | 'disk'
    | 'space-ends'
    | 'not-saving'
    | 'missing'
    | 'errors'
    | 'conflicts'
    | 'numbers'
    | 'reentry'
    | 'not-compared'
    | 'no-backup'
    | 'stick'
    | 'mail'
    | 'stripe'
    | 'stripe-funds'
    | 'date'
    | `clock of ${string}`
  says: string
  next: string
  /** Selling has stopped, or would stop with the next failure. */
  isUrgent: boolean
  /** The task that fixes the issue with one press, if any. */
  task?: ClusterTask
  /** The page with more details, if there is no such task. */
  page?: 'maintenance' | 'backups' | 'integrity'
}

/** With less free disk space than this, a node may have no room for its next file. */
const leastFreeBytes = 1_000_000_000
const urgent: readonly ClusterFinding['is'][] = ['full', 'silent', 'certificate', 'corrupt']

/** The till refuses to reclaim space while a node is unreachable, unless the store is full. */
const isOneSilent = (nodes: ClusterHealth['nodes']) => nodes.some(({ answers }) => answers === false)

/** Everything that can need an admin's attention. */
export interface Circumstances {
  /** Only admins can read the health. For other users, the status has a shorter account of the nodes. */
  health?: ClusterHealth | undefined
  status?:
    | (Pick<TerminalStatus, 'phase'> &
        Partial<Pick<TerminalStatus, 'nodes' | 'clockDeviations' | 'dateDoubt' | 'secondCluster'>>)
    | undefined
  topology?: Topology | undefined
  missing: MissingSales
  asksPaper?: boolean
  mailStop?: MailList['stop']
  payments?: PaymentsState | undefined
}

/** The one list of findings behind the Health page and the top bar, most urgent first. Empty when all is well. */
export function toDo(circumstances: Circumstances): ToDo[] {
  const { health, status, topology, missing, asksPaper, mailStop, payments } = circumstances
  const { phase, nodes = [], clockDeviations = [], dateDoubt } = status ?? {}
  // Reclaiming space pauses each node in turn, and the page already shows its progress.
  const isInHand = isMakingRoom(health?.task)
  const ofNodes = health ? [...atNodes(health, phase), ...atSaving(health, phase)] : inStatus(nodes)
  const items = [
    ...(health ? atDisk(health, phase) : []),
    ...(isInHand ? [] : [...atComputers(topology), ...ofNodes]),
    ...atSales(missing),
  ]
  if (health) {
    const ofSpace = isInHand || phase === 'full' || isDiskPhase(phase) ? [] : atSpace(health)
    items.push(...atData(health), ...ofSpace, ...atBackups(health), ...atStick(health))
  }
  if (status?.secondCluster)
    items.unshift({ is: 'second-cluster', ...healthText.secondCluster, isUrgent: true })
  items.push(...atClocks(clockDeviations))
  if (dateDoubt && dateDoubt.why !== 'disagree')
    items.push({ is: 'date', says: healthText.date.says, next: healthText.date.toDo, isUrgent: false })
  if (asksPaper) items.push({ is: 'numbers', ...paperNumbersText.due, isUrgent: false })
  if (mailStop)
    items.push({
      is: 'mail',
      says: mailText.outbox.stopped,
      next: mailText.causes[mailStop.cause],
      isUrgent: false,
    })
  return [...items, ...paymentTroubles(payments).map(trouble => ({ ...trouble, isUrgent: false }))]
}

const inStatus = (nodes: TerminalStatus['nodes']): ToDo[] =>
  foundAt(nodes.map(node => (node.answers ? node : { ...node, findings: [{ is: 'silent' }] }))).map(
    ({ is, says }) => ({ is, says, next: findingText[is].next, isUrgent: urgent.includes(is) }),
  )

function atComputers(topology: Topology | undefined): ToDo[] {
  const { down, downNext, twoVoters } = healthText.computers
  const names = holdersOf(topology).flatMap(({ name, answers }) => (answers ? [] : name))
  if (names.length > 0) return [{ is: 'computers', says: down(names), next: downNext, isUrgent: true }]
  return lacksThirdVoter(topology?.computers) ? [{ is: 'computers', ...twoVoters, isUrgent: true }] : []
}

function atDisk({ diskFreeBytes }: ClusterHealth, phase: TerminalStatus['phase'] | undefined): ToDo[] {
  if (isDiskPhase(phase)) return [{ is: 'disk', ...healthText.ownDisk[phase], isUrgent: true }]
  if (diskFreeBytes === undefined || diskFreeBytes > leastFreeBytes) return []
  const { says, next } = healthText.disk
  return [{ is: 'disk', says: says(diskFreeBytes), next, isUrgent: true }]
}

function atNodes(health: ClusterHealth, phase: TerminalStatus['phase'] | undefined): ToDo[] {
  const { task, phase: progress } = health.task ?? {}
  const drilled = task?.task === 'drill' && progress === 'running' && task.node
  const nodes = health.nodes.filter(({ name }) => name !== drilled)
  // The node agents know better than this till which of the venue's computers are down.
  const found = foundAt(nodes).filter(({ is }) => is !== 'silent' || health.runBy !== 'computers')
  // A write can fail for lack of space before the nodes report that the cluster is full.
  if (phase === 'full' && found[0]?.is !== 'full')
    found.unshift({ is: 'full', names: [], says: findingSentence({ is: 'full' }, []) })
  const isFull = found.some(({ is }) => is === 'full')
  return found
    .filter(({ is }) => is !== 'little-space' || !isFull)
    .map(({ is, names: [first = ''], says }) => ({
      is,
      says,
      isUrgent: urgent.includes(is),
      ...whatHelps(is, first, health),
    }))
}

/** Gives an early warning, because the nodes only report a finding when space has nearly run out. */
function atSpace({ space, nodes, runBy, mayFail }: ClusterHealth): ToDo[] {
  const lasts = spaceLeft(space)
  const isFound = foundAt(nodes).some(({ is }) => is === 'full' || is === 'little-space')
  const { says, little, makeRoom, makeRoomLater, makeRoomWithAll, freeDisk, raiseQuota } =
    healthText.spaceEnds
  const share = littleLeft(space)
  const warning = lasts?.isSteady && lasts.isShort ? says(lasts.days) : share !== undefined && little(share)
  if (!warning || isFound) return []
  const item = { is: 'space-ends', says: warning, isUrgent: false } as const
  if (space.endsWithDisk) return [{ ...item, next: freeDisk }]
  if (runBy === 'others') return [{ ...item, next: raiseQuota }]
  if (runBy === 'inviting-till') return [{ ...item, next: healthText.atInviter }]
  if (isOneSilent(nodes)) return [{ ...item, next: makeRoomWithAll }]
  if (mayFail.nodes === 0) return [{ ...item, next: makeRoomLater, page: 'maintenance' }]
  return [{ ...item, next: makeRoom, task: { task: 'make-room' } }]
}

/** A node with a hung disk still responds, so only a write reveals the problem. */
function atSaving(health: ClusterHealth, phase: TerminalStatus['phase'] | undefined): ToDo[] {
  const { answering, needed } = quorumOf(health.nodes)
  if (phase !== 'no-quorum' || answering < needed) return []
  return [{ is: 'not-saving', ...healthText.notSaving, isUrgent: true }]
}

/** A sold place that appears available will eventually be sold twice. */
function atSales({ sales, conflicts, tills, toReenter }: MissingSales): ToDo[] {
  const { missing, notCompared } = healthText
  const items: ToDo[] = []
  if (tills.length > 0)
    items.push({
      is: 'not-compared',
      says: notCompared.says(tills.map(tillName)),
      next: notCompared.next,
      isUrgent: true,
      page: 'backups',
    })
  if (toReenter) {
    const { says, next } = leftOpenText.reentry
    items.push({ is: 'reentry', says: says(toReenter.map(tillName)), next, isUrgent: true, page: 'backups' })
  }
  if (sales.length > 0)
    items.push({
      is: 'missing',
      says: missing.says(sales.length),
      next: missing.next,
      isUrgent: false,
      page: 'backups',
    })
  if (conflicts.length > 0)
    items.push({
      is: 'conflicts',
      says: healthText.conflicts.says(conflicts.length),
      next: healthText.conflicts.next,
      isUrgent: false,
      page: 'backups',
    })
  return items
}

function atData({ dataErrors }: ClusterHealth): ToDo[] {
  if (!dataErrors) return []
  const { says, next } = healthText.dataErrors
  return [
    {
      is: 'errors',
      says: says(dataErrors.count),
      next: next[dataErrors.by],
      isUrgent: true,
      page: 'integrity',
    },
  ]
}

function atBackups({ at, lastBackup, nextBackupAt, backupsFail, mayMaintain }: ClusterHealth): ToDo[] {
  if (backupsFail)
    return [{ is: 'no-backup', ...healthText.backup.failing, isUrgent: false, page: 'backups' }]
  if (nextBackupAt || (lastBackup && Date.parse(at) - Date.parse(lastBackup.takenAt) <= oldBackupMs))
    return []
  const { noneWhy, old, next } = healthText.backup
  const item = { is: 'no-backup', says: lastBackup ? old : noneWhy, isUrgent: false } as const
  return [mayMaintain ? { ...item, next, page: 'backups' } : { ...item, next: healthText.onlyRoot }]
}

/** If there has never been a USB backup, the one-week interval is measured from the oldest backup. */
function atStick({ at, stickAt, lastBackup, mayMaintain }: ClusterHealth): ToDo[] {
  const isDue = Date.parse(at) - Date.parse(stickAt ?? lastBackup?.oldestAt ?? at) > stickDueMs
  return isDue && mayMaintain
    ? [{ is: 'stick', ...healthText.backup.stickDue, isUrgent: false, page: 'backups' }]
    : []
}

function whatHelps(
  is: ClusterFinding['is'],
  node: string,
  { runBy, mayMaintain, nodes }: ClusterHealth,
): Pick<ToDo, 'next' | 'task' | 'page'> {
  const { next } = findingText[is]
  const { helps, isSafe } = remedies[is] ?? {}
  if (helps && runBy === 'inviting-till' && !canBeDone(helps, runBy)) return { next: healthText.atInviter }
  if (helps === 'replace' && runBy === 'computers') return { next: computersText.maintenance }
  if (!helps || (helps === 'start' && !canBeDone(helps, runBy))) return { next }
  if (!mayMaintain) return { next: `${next} ${healthText.onlyRoot}` }
  if (helps === 'make-room' && !isSafe && isOneSilent(nodes))
    return { next: healthText.spaceEnds.makeRoomWithAll }
  if (!isSafe) return { next, page: 'maintenance' }
  return helps === 'start'
    ? { next: healthText.startNext, task: { task: 'start', node } }
    : { next, task: { task: 'make-room' } }
}

/** Clocks that are or may be wrong. They have to be corrected manually. */
const atClocks = (deviations: TerminalStatus['clockDeviations']): ToDo[] =>
  deviations.map(({ terminalId, aheadMs, isSure }) => {
    const { wrong, wrongNext, differ, differNext } = healthText.clocks
    const item = { is: `clock of ${terminalId}`, isUrgent: false } as const
    return isSure
      ? { ...item, says: wrong(terminalId, aheadMs), next: wrongNext }
      : { ...item, says: differ(terminalId, aheadMs), next: differNext }
  })
