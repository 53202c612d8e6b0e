import { z } from 'zod'

/**
 * The state of a computer's node:
 * - `copying`: new and not yet in sync;
 * - `waiting`: running, but has not found a leader;
 * - `asking`: kept down, because a failover may have happened while it was off;
 * - `stopped`: about to start, or stopped by a drill;
 * - `lost`: its data is missing or was rolled back, so it needs a full resync;
 * - `failing`: fails to start.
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
  /** Its till's name, such as `Office`, or `T02 (foyer-pc)` if the till has no name yet. */
  name: z.string(),
  /** Absent until its till has started once. */
  till: z.string().optional(),
  isThis: z.boolean(),
  /** The primary is the only `voter`. A computer becomes a `copy` (standby) once it is in sync. */
  role: z.enum(['voter', 'copy', 'till']),
  /** The computer stays on site, so it is eligible to become the standby or a voting node. */
  keepsData: z.boolean(),
  isOn: z.boolean(),
  /** When it was last seen by this computer. Set only while it is unreachable. */
  heardAt: z.string().optional(),
  address: z.string().optional(),
  version: z.string().optional(),
  /** Absent if the computer is unreachable or has no node. */
  node: nodeState.optional(),
  /** Its node is stopped for a drill. */
  isInDrill: z.boolean().optional(),
  /** The etcd or system error message if its node is `failing`. */
  problem: z.string().optional(),
  /** How many changes its node is behind. */
  behind: z.number().optional(),
  /** The ids of the computers it is connected to. */
  reaches: z.array(z.string()),
  /**
   * This computer can sell only through the computer that invited it. If `isShared` is true, updating this computer's
   * till removes the restriction.
   */
  isThroughFirst: z.boolean().optional(),
})
export type VenueComputer = z.infer<typeof computer>

const names = z.array(z.string())

/** The reason why sales are stopped on this computer. */
const stop = z.discriminatedUnion('is', [
  /** Sales will start automatically in a moment. */
  z.object({ is: z.literal('starting') }),
  /** Selling starts when `needed` of these computers are switched on. */
  z.object({ is: z.literal('switch-on'), names, needed: z.number() }),
  /** Enough computers are on, but the named ones are unreachable and may have had a failover after `since`. */
  z.object({ is: z.literal('asking'), names, since: z.string().optional() }),
  /** These computers are on, but their data is lost or their nodes fail to start. A failover or restore is required. */
  z.object({ is: z.literal('damaged'), names }),
  /** This computer is performing a failover or restoring a backup. */
  z.object({ is: z.literal('taking-over') }),
  /** This computer was replaced or reported stolen. It needs a new code. */
  z.object({ is: z.literal('shut-out') }),
  /** This computer's disk is a clone of a running computer's. It needs its own code. */
  z.object({ is: z.literal('clone') }),
])
export type Stop = z.infer<typeof stop>

/** A venue's computers, as seen from one of them. */
export const topology = z.object({
  /** The setup: a single computer, a primary with a standby, three voting nodes, or an externally managed cluster (`others`). */
  way: z.enum(['one', 'copy', 'three', 'others']),
  /** A computer has been invited to store the data. Required for `computers.*`, `takeOver` and `sellHere`. */
  isShared: z.boolean(),
  canSell: z.boolean(),
  /** The current fault tolerance: how many computers, in any combination, can fail without stopping sales. */
  mayFail: z.number(),
  /** The configured number of voting nodes. There may be fewer during a change or while a computer is missing. */
  votes: z.literal([1, 3]),
  /** A computer is joining, or the voting nodes are changing. */
  isChanging: z.boolean(),
  /** Three computers store data, and the venue has not yet confirmed whether two of them are always on. */
  asksForVotes: z.boolean(),
  computers: z.array(computer),
  /** Computers that were replaced or reported stolen and have not rejoined. */
  shutOut: z.array(computer.pick({ id: true, name: true, till: true })).optional(),
  stop: stop.optional(),
  /** The failover candidate, set while there is no leader. Its data is complete up to `until`. */
  heir: z.object({ name: z.string(), isThis: z.boolean(), until: z.string().optional() }).optional(),
})
export type Topology = z.infer<typeof topology>

/** Whether one of three voting nodes is gone and has not been replaced, so that the other two must both be on. */
export const lacksThirdVoter = (computers: readonly Pick<VenueComputer, 'role'>[] = []): boolean =>
  computers.filter(({ role }) => role === 'voter').length === 2
