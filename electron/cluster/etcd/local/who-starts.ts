import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import type { LocalNodeConfig } from './cluster-shape'
import { LocalClusterFailure } from './failure'
import { compareLogs, type LogEnd } from './log-end'

/** The recorded state of a voting node's data. The actual data can be ahead of this record, but must never be behind it. */
export type NodeNote = Pick<LocalNodeConfig, 'memberId' | 'reached'>

/** A node, and the current end of its log. */
export interface FoundNode {
  node: LocalNodeConfig
  end: LogEnd | undefined
}

/**
 * The state of a node's data:
 * - `whole`: intact, with every entry that the node ever acknowledged;
 * - `none`: missing, for example after a disk replacement;
 * - `older`: an earlier copy, for example after its folder was restored from a backup;
 * - `another`: the data of a different node.
 */
export type NodeData = 'whole' | 'none' | 'older' | 'another'

export function dataOf(end: LogEnd | undefined, note: NodeNote): NodeData {
  if (!end) return 'none'
  if (note.memberId !== undefined && note.memberId !== end.memberId) return 'another'
  return note.reached && compareLogs(end.last, note.reached) < 0 ? 'older' : 'whole'
}

/** Sorts nodes by log position, the most up-to-date first. */
export const furthestFirst = (
  { end }: { end: LogEnd | undefined },
  { end: other }: { end: LogEnd | undefined },
) =>
  end && other ? compareLogs(other.last, end.last) : Number(other !== undefined) - Number(end !== undefined)

/**
 * How a node starts:
 * - `member`: with its own data;
 * - `founder`: without data, creating the cluster together with the others;
 * - `newcomer`: without data, copying it from the others.
 */
export type StartsAs = 'member' | 'founder' | 'newcomer'

export interface Starting {
  node: LocalNodeConfig
  as: StartsAs
  /** Whether the node waits to start until the others are serving or have failed to elect a leader. */
  isSpare?: boolean
}

/** A new etcd has about twenty log entries. A cluster that is in use exceeds this limit within a minute. */
const foundingEntries = 100

/**
 * Decides which nodes start, and how.
 *
 * A node that has lost some or all of its data is missing entries that it acknowledged. It would still vote, and together
 * with a lagging node it could form a majority that never saw the latest sales. So only intact nodes start, and only if
 * they are a majority.
 *
 * The recorded positions can be up to a minute old, so a node that was rolled back by less than a minute looks intact.
 * For that reason the most up-to-date nodes start first, and only as many as a quorum needs.
 * @param usedBefore whether this data folder has held a venue before, in which case a node without data must have lost it
 * @throws LocalClusterFailure `data-lost` if the user has to decide what to do
 */
export function whoStarts(found: readonly FoundNode[], usedBefore: boolean): Starting[] {
  const isNoted = found.some(({ node }) => node.memberId !== undefined)
  const isBegun = isNoted || found.some(({ end }) => end && end.last.index > foundingEntries)
  // This includes an interrupted first start, after which some nodes already have data.
  if (!isBegun && !usedBefore) return found.map(({ node, end }) => ({ node, as: end ? 'member' : 'founder' }))

  const whole = found.filter(({ node, end }) => dataOf(end, node) === 'whole')
  // A cluster created by an earlier release has no recorded positions, and all its nodes are voters.
  const voters = found.filter(({ node }) => !isNoted || node.memberId !== undefined)
  if (2 * whole.filter(one => voters.includes(one)).length <= voters.length)
    throw new LocalClusterFailure('data-lost', sentenceOf(voters))
  const needed = Math.floor(voters.length / 2) + 1
  return [...whole].sort(furthestFirst).map(({ node }, n) => ({ node, as: 'member', isSpare: n >= needed }))
}

const dataWords: Record<NodeData, (node: string) => Message> = {
  whole: coded.cluster.intact,
  none: coded.cluster.noData,
  older: coded.cluster.olderData,
  another: coded.cluster.otherData,
}

function sentenceOf(voters: readonly FoundNode[]): Message {
  if (voters.every(({ end }) => !end)) return coded.cluster.allDataGone()
  const needed = Math.floor(voters.length / 2) + 1
  const each = voters.map(({ node, end }) => dataWords[dataOf(end, node)](node.name))
  return coded.cluster.tooFewIntact(needed, voters.length, ...each)
}
