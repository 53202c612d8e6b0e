import { setTimeout as pause } from 'node:timers/promises'
import type { Message } from '#shared/base/message'
import type { ClusterTask } from '#shared/cluster/contract'
import type { RunBy } from '#shared/cluster/run-by'
import { Refusal } from '#shared/contract/refusals'
import { coded, MessageError } from '#shared/languages/coded'
import type { HealthWatch } from '../../cluster/etcd/health'
import { ClusterFailure, type Connection } from '../../cluster/etcd/model'
import { nodesInTurn } from './in-turn'
import { enlargeQuota, NotRaised } from './larger-quota'
import { hasRoom, saysFull, spaceNow } from './room'
import { nodeNamed, untilAnswers } from './seen-nodes'
import type { ClusterTaskRunner, TaskOf, WorkOptions } from './work'

/** If a node is still deleting revisions, its reported size shrinks within this time. */
const deletesWithinMs = 500
/** A till attempts its next write within this time. */
const writesWithinMs = 5_000

/** The application's own nodes get a larger quota, unless one was unreachable when its turn came. */
const whyStillFull: Record<RunBy, () => Message> = {
  'this-till': coded.cluster.notAllRaised,
  computers: coded.cluster.notAllRaised,
  'inviting-till': coded.cluster.fullAtInviter,
  others: coded.cluster.staysFull,
}

const names = ['make-room', 'compact', 'defragment', 'disarm', 'move-leader'] as const

type Upkeep = TaskOf<(typeof names)[number]>

export const isUpkeep = (task: ClusterTask): task is Upkeep => names.some(name => name === task.task)

/**
 * Routine maintenance for any cluster, regardless of who runs its nodes.
 * @throws Refusal `NODE_SILENT`, `NOT_FOUND`
 */
export function upkeep(task: Upkeep, options: WorkOptions): ClusterTaskRunner {
  const { connection, health } = options
  const { care } = connection

  /** If a node is defragmented while it is sending a backup, it stays unresponsive until the backup is written. */
  async function afterBackup(step: Parameters<ClusterTaskRunner>[0]): Promise<void> {
    const isSaving = () => options.backups?.().task?.step === 'saving'
    if (isSaving()) step({ is: 'backing-up' })
    while (isSaving()) await pause(250)
  }
  const compact: ClusterTaskRunner = async step => {
    step({ is: 'compacting' })
    const { revision } = await connection.range('', '\0', { countOnly: true })
    await connection.compact(revision).catch((error: unknown) => {
      // After an hour without writes, etcd has already compacted up to this revision.
      if (!(error instanceof ClusterFailure) || error.reason !== 'compacted') throw error
    })
    await untilDeleted(connection)
    return {}
  }
  const defragment: ClusterTaskRunner = async step => {
    const { inTurn, relieve } = nodesInTurn(options)
    for (const node of inTurn) {
      if (node.endpoint === undefined) continue
      await relieve(node)
      await afterBackup(step)
      step({ is: 'defragmenting', node: node.name })
      await care.defragment(node.endpoint)
      // The next step only includes nodes that are known to be reachable.
      await health.refresh()
      await untilAnswers(health, node.name)
    }
    return {}
  }
  const disarm: ClusterTaskRunner = async step => {
    step({ is: 'disarming' })
    await care.disarm()
    const [damaged] = (await care.alarms()).filter(({ alarm }) => alarm === 'CORRUPT')
    const node = damaged && health.nodes.find(({ memberId }) => memberId === damaged.memberId)
    if (damaged) throw new MessageError(coded.cluster.nodeDamaged(node?.name ?? coded.cluster.aNode()))
    return {}
  }

  switch (task.task) {
    case 'make-room':
      expectAll(health)
      return async (step, calledOff) => {
        const before = await spaceNow(connection)
        const spaceAfter = async (...works: ClusterTaskRunner[]) => {
          for (const work of works) await work(step, calledOff)
          await health.refresh()
          return spaceNow(connection)
        }
        const enlarge = enlargeQuota(options)
        let after: typeof before | undefined
        let notRaised: NotRaised | undefined
        // Sales have stopped, so try a restart first. It takes seconds, whereas the other steps can take minutes.
        if (saysFull(health.nodes) && hasRoom(before) === false)
          try {
            after = await spaceAfter(enlarge)
          } catch (error) {
            if (!(error instanceof NotRaised)) throw error
            notRaised = error
          }
        if (!after || !hasRoom(after))
          after = await spaceAfter(compact, defragment, ...(notRaised ? [] : [enlarge]))
        if (hasRoom(after) === false) throw notRaised ?? new MessageError(whyStillFull[options.home.runBy]())
        await disarm(step, calledOff)
        await health.refresh()
        // Wait for the status to change, or the page would show "finished" next to "full".
        const giveUpAt = performance.now() + writesWithinMs
        while (options.status?.().phase === 'full' && performance.now() < giveUpAt) await pause(50)
        const { fileBytes, usedBytes, quotaBytes } = after
        const freedBytes = Math.max(0, before.fileBytes - fileBytes)
        const isRaised = (quotaBytes ?? 0) > (before.quotaBytes ?? Number.POSITIVE_INFINITY)
        return { room: { freedBytes, usedBytes, quotaBytes, isRaised } }
      }
    case 'compact':
      return compact
    case 'defragment':
      expectAll(health)
      return defragment
    case 'disarm':
      return async (step, calledOff) => {
        const isFull = (await care.alarms()).some(({ alarm }) => alarm === 'NOSPACE')
        if (isFull && hasRoom(await spaceNow(connection)) === false)
          throw new MessageError(coded.cluster.full())
        return disarm(step, calledOff)
      }
    case 'move-leader': {
      const { name, memberId } = nodeNamed(health, task.node)
      return async step => {
        step({ is: 'leading', node: name })
        if (memberId) await care.moveLeader(memberId)
        return {}
      }
    }
  }
}

/** Waits until all nodes have deleted the compacted revisions. So far, only the node that received the request has done so. */
async function untilDeleted(connection: Pick<Connection, 'members'>): Promise<void> {
  const usedBytes = async () =>
    (await connection.members()).map(member => (member.answers && member.dbInUseBytes) || 0)
  let before = await usedBytes()
  for (;;) {
    await pause(deletesWithinMs)
    const now = await usedBytes()
    // While tills are selling, usage grows slightly all the time.
    if (!now.some((bytes, index) => bytes < 0.99 * (before[index] ?? 0))) return
    before = now
  }
}

/**
 * Requires all nodes to be reachable. A node is unresponsive during defragmentation, and losing a second node could stop
 * sales. A full cluster is exempt, because sales have already stopped.
 */
function expectAll({ nodes }: HealthWatch): void {
  const silent = nodes.find(({ status }) => status?.answers === false)
  if (silent && !saysFull(nodes)) throw new Refusal('NODE_SILENT', { node: silent.name })
}
