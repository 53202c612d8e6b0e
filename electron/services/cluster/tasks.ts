import type { Message } from '#shared/base/message'
import type { ClusterTask, TaskState } from '#shared/cluster/contract'
import { Refusal } from '#shared/contract/refusals'
import { coded, englishOf, MessageError, messageIn } from '#shared/languages/coded'
import type { SessionUser } from '#shared/users/session-contract'
import { hasStrays, replaceLeftOut } from '../../cluster/etcd/local'
import { ClusterFailure } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { type Clock, instantOf } from '../../platform/clock'
import { takeTurn } from '../../terminal/cluster-turn'
import { type RecordsLater, recordLater } from '../../terminal/record-later'
import { addMember, removeMember } from './members-elsewhere'
import { withOwnNodes } from './own-nodes'
import { isUpkeep, upkeep } from './upkeep'
import type { ClusterTaskRunner, WorkOptions } from './work'

export interface TaskOptions extends WorkOptions, RecordsLater {
  terminalId: string
  clock: Clock
  onChange(state: TaskState): void
}

export interface ClusterTasks {
  /**
   * Starts a task; `onChange` receives its progress.
   * @throws Refusal `CLUSTER_BUSY`, `NOT_OWN_CLUSTER`, `QUORUM_AT_RISK`, `NODE_SILENT`, `NOT_FOUND`, `NODE_EXISTS`
   */
  begin(by: Pick<SessionUser, 'username'>, task: ClusterTask): Promise<void>
  /** Stops waiting for a node to be started manually. */
  callOff(): void
  /**
   * Replaces nodes that lost their data, and cleans up after a resize that was interrupted when the application exited.
   * Does nothing if this application does not run the nodes.
   * @throws Refusal `CLUSTER_BUSY`
   * @throws ClusterFailure, LocalClusterFailure
   */
  clearLeftovers(): Promise<void>
}

/** Runs cluster tasks and records each in the audit trail. Only one task runs at a time across the venue. */
export function createTasks(options: TaskOptions): ClusterTasks {
  const { clock, log, terminalId } = options
  let callOff = () => {}

  const record = (by: string, { task, since, phase, pauseMs, problem }: TaskState) =>
    recordLater(options, {
      actor: by,
      action: `cluster-${task.task}`,
      subject: keyspace.terminal.key(terminalId),
      detail: {
        ...task,
        // Include the task's own time, because a full store delays the audit record.
        since,
        outcome: phase,
        ...(pauseMs !== undefined && { pauseMs }),
        ...(problem && { problem: englishOf(problem) }),
      },
    })

  return {
    callOff: () => callOff(),
    async clearLeftovers() {
      const { connection } = options
      const local = options.home.nodes
      if (!local || (local.leftOut.length === 0 && !(await hasStrays(local, connection.care)))) return
      const turn = { terminalId, username: terminalId, task: 'replace', since: instantOf(clock) }
      const endTurn = await takeTurn(options, turn)
      const names = local.leftOut
      await replaceLeftOut(local, connection.care).finally(endTurn)
      log.info(
        { 'event.action': 'cluster-made-whole', 'service.node.name': names },
        'replaced nodes that had lost their data, and cleaned up after an interrupted change',
      )
    },
    async begin({ username }, task) {
      const since = instantOf(clock)
      const endTurn = await takeTurn(options, { terminalId, username, task: task.task, since })
      let work: ClusterTaskRunner
      try {
        work = await workOf(task, options)
      } catch (refusal) {
        await endTurn()
        throw refusal
      }
      let state: TaskState = { task, since, phase: 'running' }
      const tell = (next: Partial<TaskState>) => {
        state = { ...state, ...next }
        options.onChange(state)
      }
      tell({})
      log.info(
        { 'event.action': `cluster-${task.task}`, 'user.name': username },
        'started a cluster maintenance task',
      )
      const calledOff = new AbortController()
      callOff = () => calledOff.abort(new MessageError(coded.cluster.calledOff()))
      work(step => tell({ step }), calledOff.signal)
        .finally(endTurn)
        .then(
          result => tell({ ...result, phase: 'done', step: undefined }),
          (error: unknown) => {
            log.error(
              { 'event.action': `cluster-${task.task}-failed`, err: error },
              'a cluster maintenance task failed',
            )
            tell({ phase: 'failed', problem: problemSentence(error) })
          },
        )
        .finally(() => record(username, state))
    },
  }
}

/**
 * Validates a task and returns the function that runs it.
 * @throws Refusal `NOT_OWN_CLUSTER`, `QUORUM_AT_RISK`, `NODE_SILENT`, `NOT_FOUND`, `NODE_EXISTS`
 */
async function workOf(task: ClusterTask, options: WorkOptions): Promise<ClusterTaskRunner> {
  if (isUpkeep(task)) return upkeep(task, options)
  const { runBy } = options.home
  // The list of these nodes is managed by the inviting till or the node agents.
  if (runBy === 'inviting-till' || runBy === 'computers') throw new Refusal('NOT_OWN_CLUSTER', { runBy })
  switch (task.task) {
    case 'add-member':
      return addMember(task, options)
    case 'remove-member':
      return removeMember(task, options)
    default:
      return withOwnNodes(task, options)
  }
}

/** What an admin sees when a task fails. etcd's own message is in the log. */
export function problemSentence(error: unknown): Message {
  if (!(error instanceof ClusterFailure)) return messageIn(error)
  switch (error.reason) {
    case 'no-space':
      return coded.cluster.full()
    case 'corrupt':
      return coded.cluster.someNodeDamaged()
    case 'permission-denied':
      return coded.cluster.denied()
    default:
      return error.kind === 'refused' ? coded.cluster.refused(error.message) : coded.cluster.tooFewInTime()
  }
}
