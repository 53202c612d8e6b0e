import type { ClusterHealth, ClusterNode, ClusterTask } from '#shared/cluster/contract'
import type { RunBy } from '#shared/cluster/run-by'

export type TaskName = ClusterTask['task']

/** The tasks, most frequently used first. */
export const groups: Record<'practice' | 'nodes' | 'advanced', readonly TaskName[]> = {
  practice: ['drill', 'make-room'],
  nodes: ['resize', 'replace', 'stop', 'start', 'add-member', 'remove-member'],
  advanced: ['defragment', 'compact', 'disarm', 'move-leader'],
}

/** Some tasks apply only to nodes that this application runs, and some only to externally managed nodes. */
const needs: Partial<Record<TaskName, RunBy>> = {
  drill: 'this-till',
  resize: 'this-till',
  replace: 'this-till',
  stop: 'this-till',
  start: 'this-till',
  'add-member': 'others',
  'remove-member': 'others',
}

export const canBeDone = (task: TaskName, runBy: RunBy): boolean => (needs[task] ?? runBy) === runBy

/** These tasks rely on other nodes to keep selling, or to copy the data from. */
const needOtherNodes: readonly TaskName[] = ['drill', 'replace', 'stop', 'remove-member', 'move-leader']

/** The tasks of a group that are possible in this cluster. */
export const tasksIn = (
  group: keyof typeof groups,
  { runBy, nodes }: Pick<ClusterHealth, 'runBy' | 'nodes'>,
): TaskName[] =>
  groups[group].filter(task => canBeDone(task, runBy) && (nodes.length > 1 || !needOtherNodes.includes(task)))

/** During these tasks, the nodes stop responding one at a time. */
export const restsNodes: readonly TaskName[] = ['make-room', 'defragment']

const fits: Partial<Record<TaskName, (node: ClusterNode) => boolean>> = {
  drill: node => node.answers,
  stop: node => node.answers,
  start: node => !node.answers,
  replace: () => true,
  'remove-member': () => true,
  'move-leader': node => node.role === 'follower',
}

/** The nodes that a task applies to, best choice first. Undefined for a task that applies to the whole cluster. */
export function nodesFor(task: TaskName, nodes: readonly ClusterNode[]): ClusterNode[] | undefined {
  const isFit = fits[task]
  // A drill that kills a follower has little effect, so prefer the leader. For a replacement, prefer an unreachable node.
  const weight = (node: ClusterNode) =>
    task === 'replace' || task === 'remove-member' ? Number(node.answers) : Number(node.role !== 'leader')
  return isFit && nodes.filter(isFit).sort((a, b) => weight(a) - weight(b))
}
