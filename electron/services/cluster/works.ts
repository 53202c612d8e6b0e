import type { ClusterTask } from '#shared/cluster/contract'
import { Refusal } from '#shared/contract/refusals'
import { addMember, removeMember } from './members-elsewhere'
import { withOwnNodes } from './own-nodes'
import { isUpkeep, upkeep } from './upkeep'
import type { ClusterTaskRunner, WorkOptions } from './work'

/**
 * Checks a task and returns its work, without starting it.
 * @throws Refusal `NOT_OWN_CLUSTER`, `QUORUM_AT_RISK`, `NODE_SILENT`, `NOT_FOUND`, `NODE_EXISTS`
 */
export async function workOf(task: ClusterTask, options: WorkOptions): Promise<ClusterTaskRunner> {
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
