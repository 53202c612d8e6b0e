import { z } from 'zod'
import { nodeState } from '#shared/computers/topology'
import { memberOf, type Roster, roster } from './roster'

const nodeReport = z.looseObject({
  memberId: z.string(),
  state: nodeState.catch('stopped'),
  /** The last index in the node's log, or 0 if the node has no log. */
  index: z.number(),
  /** The index as of two seconds ago. The other nodes' indexes are compared with it, because reports vary in age. */
  earlierIndex: z.number(),
  term: z.number(),
  /** When the node last had a leader. */
  ledAt: z.string().optional(),
  problem: z.string().optional(),
  isInDrill: z.boolean().optional(),
})
export type NodeReport = z.infer<typeof nodeReport>

/** The index that each node is known to have had on disk, by member id. */
export const reached = z.record(z.string(), z.number())
export type ReachedPosition = z.infer<typeof reached>

/** The status that a computer sends to the others twice a second. */
export const word = z.looseObject({
  roll: roster,
  reached,
  node: nodeReport.optional(),
  /** The addresses of the computers that the sender is connected to. */
  reaches: z.record(z.string(), z.string()),
  /** The computer whose node the sender has seen acting as leader. */
  leader: z.string().optional(),
})
export type AgentReport = z.infer<typeof word>
export type NodeObservation = Pick<AgentReport, 'node' | 'reaches' | 'leader'>

/** One computer's current view of the venue. It is the only input to the rules. */
export interface Sight {
  me: string
  roll: Roster
  reached: ReachedPosition
  /** The latest status from each responding computer, including this one. */
  words: ReadonlyMap<string, NodeObservation>
}

/** A report about one of the computer's earlier nodes is ignored. */
export function nodeOf({ roll: roster, words }: Sight, id: string): NodeReport | undefined {
  const node = words.get(id)?.node
  return node?.memberId === memberOf(roster, id)?.memberId ? node : undefined
}

export const isServing = (sight: Sight, id: string): boolean =>
  ['leads', 'follows'].includes(nodeOf(sight, id)?.state ?? '')

export const isRunning = (sight: Sight, id: string): boolean =>
  isServing(sight, id) || nodeOf(sight, id)?.state === 'waiting'

/** A leader with a hung disk never finds out that it has been replaced, so the highest term wins. */
export function leaderIn(sight: Sight): string | undefined {
  const termOf = (id: string) => nodeOf(sight, id)?.term ?? 0
  const leading = [...sight.words.keys()].filter(id => nodeOf(sight, id)?.state === 'leads')
  return leading.sort((a, b) => termOf(b) - termOf(a))[0]
}

export function furthestOfBoth(
  roster: Roster,
  local: ReachedPosition,
  heard: ReachedPosition,
): ReachedPosition {
  const furthest = (memberId: string) => Math.max(local[memberId] ?? 0, heard[memberId] ?? 0)
  return Object.fromEntries(
    roster.generation.members.list.map(({ memberId }) => [memberId, furthest(memberId)]),
  )
}
