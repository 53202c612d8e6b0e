import { z } from 'zod'
import { nodeState } from '#shared/computers/topology'
import { memberOf, type Roster, roster } from './roster'

const nodeReport = z.looseObject({
  memberId: z.string(),
  state: nodeState.catch('stopped'),
  /** How far its log goes; 0 without one. */
  index: z.number(),
  /** The same two seconds ago. Reports are of different ages, so the others' are compared with this. */
  earlierIndex: z.number(),
  term: z.number(),
  /** When it last had a leader. */
  ledAt: z.string().optional(),
  problem: z.string().optional(),
  isInDrill: z.boolean().optional(),
})
export type NodeReport = z.infer<typeof nodeReport>

/** By member id: an index that the node is known to have had on its disk. */
export const reached = z.record(z.string(), z.number())
export type ReachedPosition = z.infer<typeof reached>

/** What a computer tells the others twice a second. */
export const word = z.looseObject({
  roll: roster,
  reached,
  node: nodeReport.optional(),
  /** The addresses of the computers that it has a link to. */
  reaches: z.record(z.string(), z.string()),
  /** The computer whose node it has heard to lead. */
  leader: z.string().optional(),
})
export type AgentReport = z.infer<typeof word>
export type NodeObservation = Pick<AgentReport, 'node' | 'reaches' | 'leader'>

/** What one computer knows now. Every rule decides on this alone. */
export interface Sight {
  me: string
  roll: Roster
  reached: ReachedPosition
  /** The last word of each computer that answers, and this one's own. */
  words: ReadonlyMap<string, NodeObservation>
}

/** A report about a node that the computer had earlier counts as none. */
export function nodeOf({ roll: roster, words }: Sight, id: string): NodeReport | undefined {
  const node = words.get(id)?.node
  return node?.memberId === memberOf(roster, id)?.memberId ? node : undefined
}

export const isServing = (sight: Sight, id: string): boolean =>
  ['leads', 'follows'].includes(nodeOf(sight, id)?.state ?? '')

export const isRunning = (sight: Sight, id: string): boolean =>
  isServing(sight, id) || nodeOf(sight, id)?.state === 'waiting'

/** A leader whose disk hangs does not learn that it was replaced, so the highest term counts. */
export function leaderIn(sight: Sight): string | undefined {
  const termOf = (id: string) => nodeOf(sight, id)?.term ?? 0
  const leading = [...sight.words.keys()].filter(id => nodeOf(sight, id)?.state === 'leads')
  return leading.sort((a, b) => termOf(b) - termOf(a))[0]
}

export function furthestOfBoth(roster: Roster, local: ReachedPosition, heard: ReachedPosition): ReachedPosition {
  const furthest = (memberId: string) => Math.max(local[memberId] ?? 0, heard[memberId] ?? 0)
  return Object.fromEntries(
    roster.generation.members.list.map(({ memberId }) => [memberId, furthest(memberId)]),
  )
}
