import { z } from 'zod'

/**
 * How a computer's node is:
 * - `copying`: it is new, and does not have everything yet;
 * - `waiting`: it runs, and has found no leader;
 * - `asking`: it stays down, because somebody may have taken over while it was off;
 * - `stopped`: it is about to start, or a drill has stopped it;
 * - `lost`: its data is gone or older than it was, so it must copy everything again;
 * - `failing`: it does not start.
 */
export const nodeState = z.enum([
  'leads',
  'follows',
  'copying',
  'waiting',
  'asking',
  'stopped',
  'lost',
  'failing',
])
export type NodeState = z.infer<typeof nodeState>

const computer = z.object({
  id: z.string(),
  /** The name of its till, such as `Office`; or `T02 (foyer-pc)` while that has none. */
  name: z.string(),
  /** Absent until its till has started once. */
  till: z.string().optional(),
  isThis: z.boolean(),
  /** The main computer is the only `voter`. A computer is a `copy` once it has everything. */
  role: z.enum(['voter', 'copy', 'till']),
  /** It stays in the venue, so it may become the copy or get a vote. */
  keepsData: z.boolean(),
  isOn: z.boolean(),
  /** When this computer last heard it; only while it is silent. */
  heardAt: z.string().optional(),
  address: z.string().optional(),
  version: z.string().optional(),
  /** Absent while it is silent, or has no node. */
  node: nodeState.optional(),
  /** A drill keeps its node stopped. */
  isInDrill: z.boolean().optional(),
  /** Why its node is `failing`, in etcd's or the system's words. */
  problem: z.string().optional(),
  /** How many changes its node lacks. */
  behind: z.number().optional(),
  /** The ids of the computers that it has a link to. */
  reaches: z.array(z.string()),
  /** It sells only through the computer that invited it. Where `isShared`, an update of that till ends this. */
  isThroughFirst: z.boolean().optional(),
})
export type VenueComputer = z.infer<typeof computer>

const names = z.array(z.string())

/** Why nobody can sell here. */
const stop = z.discriminatedUnion('is', [
  /** Selling starts by itself in a moment. */
  z.object({ is: z.literal('starting') }),
  /** Selling starts when `needed` of these computers are switched on. */
  z.object({ is: z.literal('switch-on'), names, needed: z.number() }),
  /** Enough computers are on, but these are silent, and somebody may have taken over there `since` then. */
  z.object({ is: z.literal('asking'), names, since: z.string().optional() }),
  /** These computers are on, and their data is lost or does not start. Only a take-over or a restore helps. */
  z.object({ is: z.literal('damaged'), names }),
  /** This computer takes over, or restores a backup. */
  z.object({ is: z.literal('taking-over') }),
  /** This computer was replaced or reported stolen. It needs a new code. */
  z.object({ is: z.literal('shut-out') }),
  /** This computer's disk is a clone of one that runs. It needs a code of its own. */
  z.object({ is: z.literal('clone') }),
])
export type Stop = z.infer<typeof stop>

/** The computers of a venue, as one of them sees them. */
export const topology = z.object({
  /** One computer has the data; a main computer and a copy; a vote each; or a cluster that `others` run. */
  way: z.enum(['one', 'copy', 'three', 'others']),
  /** A computer was invited to keep the data. Only then do `computers.*`, `takeOver` and `sellHere` work. */
  isShared: z.boolean(),
  canSell: z.boolean(),
  /** How many computers may fail now, whichever they are, while selling goes on. */
  mayFail: z.number(),
  /** What the venue has chosen. The voters may be fewer, while it changes or lacks a computer. */
  votes: z.literal([1, 3]),
  /** A computer is joining, or votes are moving. */
  isChanging: z.boolean(),
  /** Three computers keep data, and nobody has said yet whether two of them are always on. */
  asksForVotes: z.boolean(),
  computers: z.array(computer),
  /** Those that were replaced or reported stolen, and have not joined again. */
  shutOut: z.array(computer.pick({ id: true, name: true, till: true })).optional(),
  stop: stop.optional(),
  /** While no computer leads: the one that can take over, and `until` when it has everything. */
  heir: z.object({ name: z.string(), isThis: z.boolean(), until: z.string().optional() }).optional(),
})
export type Topology = z.infer<typeof topology>

/** One of three computers with a vote is gone, and none has come in its place. The two others must both be on. */
export const lacksThirdVoter = (computers: readonly Pick<VenueComputer, 'role'>[] = []): boolean =>
  computers.filter(({ role }) => role === 'voter').length === 2
