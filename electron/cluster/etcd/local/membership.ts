import { admitMember, dismissMember, removeLearners } from '../members'
import type { ClusterCare, EtcdMember } from '../model'
import type { LocalCluster, LocalNode } from './start-cluster'

/** The current step, for progress reports. */
export type MembershipStep = { is: 'joining' | 'catching-up' | 'leaving'; node: string }

type OnStep = (step: MembershipStep) => void

/** How long a new node may take to catch up before it becomes a voter. This is enough for several gigabytes. */
const catchUpMs = 5 * 60_000

/**
 * Resizes the running cluster to `size` nodes. Unresponsive nodes are removed first, then the newest nodes. The function
 * first cleans up after any interrupted change, so calling it again completes that change.
 * @throws ClusterFailure, LocalClusterFailure
 */
export async function resizeCluster(
  local: LocalCluster,
  care: ClusterCare,
  size: number,
  onStep: OnStep,
  { isSilent = () => false, onLeft }: { isSilent?(name: string): boolean; onLeft?(): Promise<void> } = {},
): Promise<void> {
  await removeStrays(local, care)
  while (local.nodes.length < size) await joinNode(local, care, onStep)
  const names = local.nodes.map(({ name }) => name).reverse()
  const leaving = [...names.filter(isSilent), ...names.filter(name => !isSilent(name))]
  for (const name of leaving.slice(0, names.length - size)) {
    await dismissNode(local, care, name, onStep)
    await onLeft?.()
  }
}

/**
 * Adds a node while the others keep serving.
 * @returns the node's name
 * @throws ClusterFailure, LocalClusterFailure, leaving the cluster unchanged
 */
export async function joinNode(local: LocalCluster, care: ClusterCare, onStep: OnStep): Promise<string> {
  await removeStrays(local, care)
  const { name, peerUrl } = await local.addNode()
  onStep({ is: 'joining', node: name })
  const start = async () => {
    await local.startNode(name)
    onStep({ is: 'catching-up', node: name })
  }
  try {
    await admitMember(care, peerUrl, { start, withinMs: catchUpMs })
    await local.counts(name)
    return name
  } catch (error) {
    await local.dropNode(name)
    throw error
  }
}

/**
 * Permanently removes a node while the others keep serving.
 * @throws ClusterFailure if too few nodes would remain, or too few respond
 */
export async function dismissNode(
  local: LocalCluster,
  care: ClusterCare,
  name: string,
  onStep: OnStep,
): Promise<void> {
  onStep({ is: 'leaving', node: name })
  const node = local.nodes.find(each => each.name === name)
  const members = await care.members({ agreed: true })
  const member = node && memberOf(node, members)
  if (member) await dismissMember(care, member)
  await local.dropNode(name)
}

/**
 * Replaces each node that was left out because it lost its data. The old node is removed first; the new node copies the
 * others' data before it votes.
 * @throws ClusterFailure, LocalClusterFailure; calling it again continues the work
 */
export async function replaceLeftOut(
  local: LocalCluster,
  care: ClusterCare,
  onStep: OnStep = () => {},
): Promise<void> {
  await removeStrays(local, care)
  for (const name of local.leftOut) {
    await dismissNode(local, care, name, onStep)
    await joinNode(local, care, onStep)
  }
}

/** Whether an interrupted change left anything behind. @throws ClusterFailure */
export async function hasStrays(local: LocalCluster, care: ClusterCare): Promise<boolean> {
  const members = await care.members({ agreed: true })
  return members.some(({ learner }) => learner) || uncounted(local, members).length > 0
}

/**
 * Removes the leftovers of an interrupted change: learners, and local nodes that are not members.
 * @throws ClusterFailure, LocalClusterFailure
 */
export async function removeStrays(local: LocalCluster, care: ClusterCare): Promise<void> {
  await removeLearners(care)
  for (const { name } of uncounted(local, await care.members({ agreed: true }))) await local.dropNode(name)
}

const uncounted = (local: LocalCluster, members: readonly EtcdMember[]) =>
  local.nodes.filter(node => !memberOf(node, members))

/**
 * Match on either name or address, because a member has no name until it first starts, and its address can be edited in
 * `cluster.json`.
 */
const memberOf = (node: LocalNode, members: readonly EtcdMember[]) =>
  members.find(({ name, peerUrls }) => name === node.name || peerUrls.includes(node.peerUrl))
