import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import type { LocalNodeConfig } from './cluster-shape'
import { LocalClusterFailure } from './failure'
import { compareLogs, type LogEnd } from './log-end'

/** The recorded state of a voting node's data. The data may be ahead of it, but never behind. */
export type NodeNote = Pick<LocalNodeConfig, 'memberId' | 'reached'>

/** A node, and the current end of its log. */
export interface FoundNode {
  node: LocalNodeConfig
  end: LogEnd | undefined
}

/**
 * How the data of a node is:
 * - `whole`: it has everything that it ever confirmed;
 * - `none`: there is none, as after its disk was replaced;
 * - `older`: an earlier copy of it, as after its folder was brought back from a backup;
 * - `another`: the data of some other node.
 */
export type NodeData = 'whole' | 'none' | 'older' | 'another'

export function dataOf(end: LogEnd | undefined, note: NodeNote): NodeData {
  if (!end) return 'none'
  if (note.memberId !== undefined && note.memberId !== end.memberId) return 'another'
  return note.reached && compareLogs(end.last, note.reached) < 0 ? 'older' : 'whole'
}

/** Sorts nodes by log position, the most advanced first. */
export const furthestFirst = (
  { end }: { end: LogEnd | undefined },
  { end: other }: { end: LogEnd | undefined },
) =>
  end && other ? compareLogs(other.last, end.last) : Number(other !== undefined) - Number(end !== undefined)

/**
 * How a node starts:
 * - `member`: with its own data;
 * - `founder`: without any, beginning the cluster together with the others;
 * - `newcomer`: without any, copying what the others have.
 */
export type StartsAs = 'member' | 'founder' | 'newcomer'

export interface Starting {
  node: LocalNodeConfig
  as: StartsAs
  /** The node starts only once the others serve, or fail to elect a leader. */
  isSpare?: boolean
}

/** A new etcd has some twenty log entries. A cluster in use exceeds this limit within a minute. */
const foundingEntries = 100

/**
 * Decides which nodes start, and how.
 *
 * A node that lost some or all of its data has forgotten entries that it confirmed. It would still vote, and with a
 * lagging node it could form a majority that never saw the last sales. So only whole nodes start, and only if they are a
 * majority. The most advanced start first, just enough for a quorum: the notes are up to a minute old, so a node rolled
 * back by less than that looks whole.
 * @param usedBefore this data folder has had a venue, so a node without data has lost its data
 * @throws LocalClusterFailure `data-lost` when a person has to decide
 */
export function whoStarts(found: readonly FoundNode[], usedBefore: boolean): Starting[] {
  const isNoted = found.some(({ node }) => node.memberId !== undefined)
  const isBegun = isNoted || found.some(({ end }) => end && end.last.index > foundingEntries)
  // This includes an interrupted first start, after which some nodes already have data.
  if (!isBegun && !usedBefore) return found.map(({ node, end }) => ({ node, as: end ? 'member' : 'founder' }))

  const whole = found.filter(({ node, end }) => dataOf(end, node) === 'whole')
  // A cluster that an earlier release began has no notes: there, every node votes.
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
