import { z } from 'zod'

const port = z.number().int().min(1).max(65_535)

/** If there are two editions of a value, the higher one wins. */
const edited = z.looseObject({ edition: z.number().int() })

/** The details that a computer publishes about itself. */
const entry = edited.extend({
  host: z.string(),
  till: z.string().optional(),
  name: z.string().optional(),
  version: z.string().optional(),
  /** The minor version of the newest etcd on the computer. */
  etcd: z.string().optional(),
  /** These ports never change. Only `door` is open to the network. */
  ports: z.object({ door: port, client: port, peer: port }),
  /** How many computers had joined before this one. */
  rank: z.number().int(),
})
export type RosterEntry = z.infer<typeof entry>

const member = z.looseObject({
  computer: z.string(),
  memberId: z.string().regex(/^[\da-f]+$/),
  votes: z.boolean(),
  /** The log index at which the member was added. A node that has reached this index has the venue's data. */
  since: z.number(),
})
export type RosterMember = z.infer<typeof member>

/** One incarnation of the venue's cluster. A failover or a restore starts the next. */
const generation = z.looseObject({
  number: z.number().int(),
  at: z.string(),
  token: z.uuid(),
  /** The configuration that the admins have chosen. `main` only applies when there is one voter. */
  wish: edited.extend({ votes: z.literal([1, 3]), main: z.string(), isChosen: z.boolean() }),
  /** The membership that etcd has committed. The edition is the log index. */
  members: edited.extend({ list: z.array(member) }),
})
export type Generation = z.infer<typeof generation>

/** A venue's computers, by key fingerprint. Each computer stores the roster on disk and shares it with the others. */
export const roster = z.looseObject({
  houseId: z.string(),
  namespace: z.string(),
  /** False as long as all computers were invited over loopback. In that case nothing listens or broadcasts on the network. */
  isOnNetwork: z.boolean(),
  computers: z.record(z.string(), entry),
  keepsData: z.record(z.string(), edited.extend({ is: z.boolean() })),
  /** The computers whose access has been permanently revoked. */
  struck: z.array(z.string()),
  generation,
})
export type Roster = z.infer<typeof roster>

/** All computers converge on the same roster, regardless of the order in which they receive updates. */
export const merged = (local: Roster, heard: Roster): Roster => ({
  ...heard,
  ...local,
  isOnNetwork: local.isOnNetwork || heard.isOnNetwork,
  computers: newestOfEach(local.computers, heard.computers),
  keepsData: newestOfEach(local.keepsData, heard.keepsData),
  struck: [...new Set([...local.struck, ...heard.struck])].sort(),
  generation: laterGeneration(local.generation, heard.generation),
})

function laterGeneration(one: Generation, other: Generation): Generation {
  if (one.token === other.token)
    return { ...one, wish: newer(one.wish, other.wish), members: newer(one.members, other.members) }
  if (one.number !== other.number) return one.number > other.number ? one : other
  return one.at + one.token > other.at + other.token ? one : other
}

function newer<Fact extends { edition: number }>(one: Fact, other: Fact): Fact {
  if (one.edition !== other.edition) return one.edition > other.edition ? one : other
  const textOf = (fact: Fact) => JSON.stringify(fact, Object.keys(fact).sort())
  return textOf(one) >= textOf(other) ? one : other
}

function newestOfEach<Fact extends { edition: number }>(
  local: Record<string, Fact>,
  heard: Record<string, Fact>,
) {
  const newest = Object.entries(heard).map(([id, fact]) => [id, newer(local[id] ?? fact, fact)] as const)
  return { ...local, ...Object.fromEntries(newest) }
}

/** The computers that belong to the venue, in the order in which they joined. */
export const idsIn = ({ computers, struck }: Roster): string[] =>
  Object.entries(computers)
    .filter(([id]) => !struck.includes(id))
    .sort(([a, one], [b, other]) => one.rank - other.rank || a.localeCompare(b))
    .map(([id]) => id)

export const dataKeepersIn = (roster: Roster): string[] =>
  idsIn(roster).filter(id => roster.keepsData[id]?.is)

export const membersIn = (roster: Roster): RosterMember[] => roster.generation.members.list

export const memberOf = (roster: Roster, id: string): RosterMember | undefined =>
  membersIn(roster).find(({ computer }) => computer === id)

export const votersIn = (roster: Roster): string[] =>
  membersIn(roster).flatMap(({ computer, votes }) => (votes ? computer : []))

export const majorityIn = (roster: Roster): number => Math.floor(votersIn(roster).length / 2) + 1

/** Entries are never removed from the roster, so every id in the roster has an entry. */
export function entryOf({ computers }: Roster, id: string): RosterEntry {
  const found = computers[id]
  if (!found) throw new Error(`The roster has no computer ${id}.`)
  return found
}

export const urlOf = (roster: Roster, id: string, side: 'client' | 'peer'): string =>
  `http://127.0.0.1:${entryOf(roster, id).ports[side]}`

export const withKeepsData = (roster: Roster, id: string, is: boolean): Roster => ({
  ...roster,
  keepsData: { ...roster.keepsData, [id]: { edition: (roster.keepsData[id]?.edition ?? 0) + 1, is } },
})

export const withStruck = (roster: Roster, id: string): Roster => merged(roster, { ...roster, struck: [id] })

/** A new generation that starts with a single computer's node. */
export const generationOf = (
  begun: Pick<Generation, 'number' | 'at' | 'token'>,
  { computer, memberId }: Pick<RosterMember, 'computer' | 'memberId'>,
  { votes, isChosen }: Pick<Generation['wish'], 'votes' | 'isChosen'> = { votes: 1, isChosen: false },
): Generation => ({
  ...begun,
  wish: { edition: 0, votes, isChosen, main: computer },
  members: { edition: 0, list: [{ computer, memberId, votes: true, since: 0 }] },
})
