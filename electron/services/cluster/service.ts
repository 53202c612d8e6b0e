import type { BackupTask } from '#shared/backups/contract'
import { stoppedPhases } from '#shared/base/stopped-phases'
import type { ClusterHealth, ClusterNode, TaskState } from '#shared/cluster/contract'
import { isMakingRoom, pausingIn } from '#shared/cluster/space-left'
import type { MonitoredNode } from '../../cluster/etcd/health'
import { mayFail } from '../../cluster/etcd/health/may-fail'
import type { NodeAgent } from '../../cluster/node-agent'
import { type ObservableState, toldState } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { Confirmations } from '../../terminal/confirmations'
import { statesOf } from '../../terminal/states'
import { addsToComputers, ComputerChanges } from './computer-events'
import { Diary, type DiaryOptions, type Happened } from './diary'
import { Changes, type ClusterSnapshot } from './events'
import { History } from './history'
import { type SpaceOptions, watchSpace } from './space'
import { watchStandby } from './standby'
import { type ClusterTasks, createTasks, type TaskOptions } from './tasks'

/** The admin's view of the cluster: the health of its nodes, and the effect on sales. */
export interface ClusterPanel extends ObservableState<ClusterHealth> {
  history: Pick<History, 'since' | 'noteSales' | 'noteWrite'>
  /** @throws Refusal `CLUSTER_BUSY`, `NOT_OWN_CLUSTER`, `QUORUM_AT_RISK`, `NODE_SILENT`, `NOT_FOUND`, `NODE_EXISTS` */
  begin: ClusterTasks['begin']
  callOff: ClusterTasks['callOff']
  clearLeftovers: ClusterTasks['clearLeftovers']
  /** Polls the nodes every second until the returned function is called. */
  lookClosely(): () => void
  close(): Promise<void>
}

export interface ClusterPanelOptions
  extends Omit<TaskOptions, 'onChange' | 'onPause'>,
    Pick<SpaceOptions, 'fillings'>,
    Pick<DiaryOptions, 'diary'> {
  /** How long this terminal's heartbeats took. */
  confirmations: Pick<Confirmations, 'last' | 'onAdd'>
  /** The number of open baskets across all tills. */
  openBaskets(): number
  /** The terminal that ran the nodes, if it was closed. */
  closedTill(): string | undefined
  /** Whether sales are paused until the changes that the cluster lost are recovered. */
  recovering?: ObservableState<boolean>
  /** The venue's last restore or failover: when, at which computer, and by whom. */
  lastRestore?(): (Pick<Happened, 'is' | 'node' | 'by'> & { at: string }) | undefined
  backups(): {
    task?: Pick<BackupTask, 'step'> | undefined
    lastVerified?: ClusterHealth['lastBackup']
    stick?: { last?: { at: string } | undefined } | undefined
    nextAt?: string | undefined
    problem?: { reason: string } | undefined
  }
  dataErrors?(): ClusterHealth['dataErrors']
  onMakingRoom?(isUnderWay: boolean): void
  /** Where this application's nodes store their data. */
  dataDir: string
}

const warnings: readonly Happened['is'][] = [
  'quorum-lost',
  'node-silent',
  'node-failed',
  'left',
  'found',
  'shut-out',
]

const ofMakingRoom = { running: 'making-room', done: 'room-made', failed: 'room-not-made' } as const

export function createClusterPanel(options: ClusterPanelOptions): ClusterPanel {
  const { health, confirmations, clock, log } = options
  const changes = new Changes()
  const computerChanges = new ComputerChanges()
  const history = new History(clock)
  const noteWrite = (ms: number) => history.noteWrite(ms)
  if (confirmations.last) noteWrite(confirmations.last.ms)
  confirmations.onAdd(noteWrite)
  health.onWrite(noteWrite)
  const standby = watchStandby(options)
  const spaceOf = watchSpace({
    ...options,
    dataDir: options.home.nodes && options.dataDir,
    growsAtStart: options.home.runBy !== 'others',
  })
  const diary = new Diary(options)
  let task: TaskState | undefined
  let restoredAt: string | undefined
  let errorsAt: string | undefined
  const closed = new AbortController()
  let following: Promise<void> | undefined

  const note = (event: Happened) => {
    diary.note(event)
    log[warnings.includes(event.is) ? 'warn' : 'info'](
      {
        'event.action': `cluster-${event.is}`,
        'service.node.name': event.node,
        'event.reason': event.finding?.is,
      },
      'the cluster changed',
    )
  }

  /** The node agent reports every change, so even a drill that is over between two polls is recorded. */
  async function followComputers(nodeAgent: NodeAgent): Promise<void> {
    for await (const { house: topology } of statesOf(nodeAgent, closed.signal)) {
      const isHandingOver = options.home.plannedPauseUntil === Number.POSITIVE_INFINITY
      const events = isHandingOver ? [] : computerChanges.since(topology, clock.monotonic())
      for (const event of events) note(event)
      if (events.length > 0) set(look())
    }
  }

  const nodeEventsUpTo = (picture: ClusterSnapshot): Happened[] => {
    const now = clock.monotonic()
    if (now < (options.home.plannedPauseUntil ?? now)) return []
    const topology = options.home.nodeAgent?.state().house
    return changes
      .since({ ...picture, pausing: pausingIn(task), isLeaving: task?.step?.is === 'leaving' }, now)
      .filter(event => !topology || addsToComputers(event, topology))
  }

  const noteEvents = (picture: ClusterSnapshot) => {
    const restore = options.lastRestore?.()
    if (restore && restore.at !== restoredAt) diary.noteOnce(restore)
    restoredAt = restore?.at
    const errors = options.dataErrors?.()
    if (errors && errors.at !== errorsAt)
      diary.noteOnce({ is: 'errors-found', at: errors.at, figure: errors.count })
    errorsAt = errors?.at
    for (const event of nodeEventsUpTo(picture)) note(event)
    // A computer gets its node agent with its first invitation, so it may not have one at startup.
    if (options.home.nodeAgent) following ??= followComputers(options.home.nodeAgent)
  }

  const look = (): ClusterHealth => {
    const nodes = health.nodes.map(node => nodeOf(node, health.nodes))
    const standbys = standby.nodes().map(node => nodeOf(node, health.nodes))
    const at = instantOf(clock)
    const { phase, since = at } = options.status?.() ?? {}
    // There is nothing to compare with until the nodes have been polled once.
    if (nodes.length > 0) {
      const isRecovering = options.recovering?.state()
      noteEvents({ quorum: health.quorum, nodes, closedTill: options.closedTill(), isRecovering })
      const isOutage = health.quorum === 'lost' || (phase !== undefined && stoppedPhases.includes(phase))
      history.noteNodes([...nodes, ...standbys], isOutage)
    }
    const { limitBytes, ...space } = spaceOf(nodes, pausingIn(task))
    if (limitBytes) diary.noteLimit(limitBytes)
    const { last } = confirmations
    const { lately } = history
    // A till reports the `selling` phase even before its first write, so wait for that write.
    if (phase === 'full' || (phase === 'selling' && last)) diary.noteFull(phase === 'full', since)
    const { lastVerified, nextAt, problem, stick } = options.backups()
    return {
      at,
      nodes,
      standby: standbys[0],
      events: [...diary.events],
      mayFail: mayFail(nodes.filter(({ votes }) => votes)),
      ...space,
      ...(last && { lastWrite: { ...last, at: new Date(last.at).toISOString() } }),
      ...(lately && { confirmation: lately }),
      openBaskets: options.openBaskets(),
      runBy: options.home.runBy,
      task,
      lastBackup: lastVerified,
      stickAt: stick?.last?.at,
      nextBackupAt: nextAt,
      backupsFail: problem !== undefined && problem.reason !== 'undone',
      dataErrors: options.dataErrors?.(),
      mayMaintain: health.mayMaintain,
    }
  }
  const { set, ...told } = toldState(look())
  const tasks = createTasks({
    ...options,
    onPause: noteWrite,
    onChange(state) {
      if (state.task.task === 'make-room' && (state.phase !== 'running' || !state.step))
        diary.note({ is: ofMakingRoom[state.phase] })
      options.onMakingRoom?.(isMakingRoom(state))
      task = state
      set(look())
    },
  })
  const stopListening = health.onChange(() => {
    void standby.poll()
    set(look())
  })
  async function follow(recovering: ObservableState<boolean>) {
    for await (const _ of statesOf(recovering, closed.signal)) set(look())
  }
  if (options.recovering) void follow(options.recovering)

  return {
    ...told,
    history,
    begin: tasks.begin,
    callOff: tasks.callOff,
    clearLeftovers: tasks.clearLeftovers,
    lookClosely: health.lookClosely,
    async close() {
      stopListening()
      standby.close()
      closed.abort()
      await following
      await diary.close()
    },
  }
}

function nodeOf(node: MonitoredNode, all: readonly MonitoredNode[]): ClusterNode {
  const { name, endpoint, computer, memberId, votes, status, since, pace, findings } = node
  const known = {
    name,
    endpoint,
    computer,
    memberId,
    votes,
    findings: [...findings],
    ...(since > 0 && { since: new Date(since).toISOString() }),
  }
  if (!status?.answers) return { ...known, answers: false, problem: status?.problem }
  const { version, raftTerm, raftIndex, appliedIndex, dbSizeBytes, dbInUseBytes, alarms, roundTripMs } =
    status
  const furthest = Math.max(...all.map(each => (each.status?.answers && each.status.raftIndex) || 0))
  return {
    ...known,
    answers: true,
    ...(status.leader !== undefined && {
      role: status.leader ? 'leader' : status.learner ? 'learner' : 'follower',
    }),
    ...(appliedIndex !== undefined && { behind: Math.max(0, furthest - appliedIndex) }),
    version,
    term: raftTerm,
    index: raftIndex,
    alarms,
    roundTripMs,
    fsyncMs: pace?.fsyncMs,
    commitMs: pace?.commitMs,
    dbSizeBytes,
    dbInUseBytes,
    quotaBytes: pace?.quotaBytes,
  }
}
