import { z } from 'zod'
import { cardDeviceKind } from '../cards/card-device'
import { finding } from '../cluster/contract'
import { goodsOnSale } from '../codes/goods-contract'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { charges } from '../selling/charges'
import { connectionProblem } from '../tills/connection-test'
import { role } from '../users/roles'
import { message } from './message'
import { operatingSystem } from './paths'
import { venueLanguages } from './venue-languages'

/** What the sign-in screen needs before anybody is signed in. It has passwords only for demo users. */
const welcome = z.looseObject({
  version: z.string(),
  /** What a person types before a subcommand on this computer. */
  cliCommand: z.string().optional(),
  terminalId: z.string(),
  venueName: z.string().optional(),
  timeZone: z.string(),
  /** When the venue's day of sales begins, such as `04:00`. */
  businessDayStartsAt: z.string().optional(),
  charges,
  goods: goodsOnSale.optional(),
  languages: venueLanguages.optional(),
  /** The card device of this till. */
  /** The venue has this release's level, or rises to it by itself. Otherwise an admin must switch the new features on. */
  isSwitchedOn: z.boolean().optional(),
  cardDevice: cardDeviceKind.optional(),
  /** Nobody can sign in yet: the page offers to make the first admin, or to load the demo. */
  empty: z.boolean(),
  demoUsers: z.array(z.looseObject({ username: z.string(), name: z.string(), role, password: z.string() })),
})
export type Welcome = z.infer<typeof welcome>

const node = z.looseObject({
  name: z.string(),
  endpoint: z.string(),
  answers: z.boolean(),
  leader: z.boolean(),
  version: z.string().optional(),
  /** The etcd client's error message, if the node does not answer. */
  problem: z.string().optional(),
  /** The same as a code, where a connection test found it. */
  cause: connectionProblem.optional(),
  /** The problems of a node that does answer. */
  findings: z.array(finding).optional(),
})

/**
 * Whether this terminal can sell, and why not. `revision` and `syncedAt` (instant) say how fresh the screen is;
 * `confirmMs` is the median of the last confirmations of a guarded write.
 */
export const terminalStatus = z.looseObject({
  /**
   * - `electing`: one answer is missing, as when a leader died; selling resumes in a moment.
   * - `full`: the cluster has no space for another sale.
   * - `corrupt`: a node's data differs from the others', and etcd takes no writes until the node is replaced.
   * - `refused`: the cluster answers, but does not let this terminal write.
   * - `disk-full`, `disk-failed`: this terminal's own disk takes no sale into its journal.
   * - `recovering`: what was done after a restored backup is coming back.
   * - `kept-out`: no node lets this terminal in. At startup, `nodes` says why; later, an admin has shut it out.
   */
  phase: z.enum([
    'starting',
    'kept-out',
    'selling',
    'electing',
    'no-quorum',
    'full',
    'corrupt',
    'refused',
    'disk-full',
    'disk-failed',
    'recovering',
    'stale',
  ]),
  /** What is being done while starting, as a sentence. */
  starting: message.optional(),
  /** Why this till's own nodes did not start, as a sentence. The page then offers the recovery options. */
  notStarted: message.optional(),
  since: z.string(),
  nodes: z.array(node),
  confirmMs: z.number().optional(),
  revision: z.number(),
  /** The revision at which `welcome` last changed. Fetch `welcome` again when this changes. */
  welcomeRevision: z.number(),
  syncedAt: z.string().optional(),
  /** Values in the cluster that could not be read; the admin sees which. */
  unreadable: z.number(),
  /**
   * Terminals, possibly including this one, whose clock differs from the median of all; negative means behind. If it is
   * unclear which clock is right: the terminals that differ from this one, and by how much.
   */
  clockDeviations: z
    .array(z.looseObject({ terminalId: z.string(), aheadMs: z.number(), isSure: z.boolean() }))
    .default([]),
  /**
   * The terminal whose application runs the nodes, and stops them when it exits. `isClosed`: it was closed. Absent if
   * the nodes run independently.
   */
  nodesAt: z.looseObject({ terminalId: z.string(), isClosed: z.boolean() }).optional(),
  /** This till has found selling stopped at its start, so the stop may be older than `since`. */
  wasStoppedAtStart: z.boolean().optional(),
  /** This till is making room, so the nodes pause on purpose. */
  isMakingRoom: z.boolean().optional(),
  /** The last window was closed while these terminals use this one's nodes. A new window asks for confirmation. */
  closing: z.array(z.string()).optional(),
  /** The operating system of the till's computer, which may differ from the browser's. */
  system: operatingSystem.optional(),
  /** A newer version that this till has found. */
  newerVersion: z.string().optional(),
})
export type TerminalStatus = z.infer<typeof terminalStatus>

/** This terminal's identity and status. */
export const systemContract = {
  welcome: reads('anyone').output(welcome),
  status: reads('anyone').input(z.strictObject({ resume })).output(feedOf(terminalStatus, terminalStatus)),
  /** Answers `closing`: the application stays open. */
  stayOpen: reads('anyone').input(z.strictObject({})).output(z.looseObject({})),
  /** Answers `closing`: the application ends, and its nodes with it. Does nothing unless the question is open. */
  end: reads('anyone').input(z.strictObject({})).output(z.looseObject({})),
  /** Moves the demo's data aside, and restarts the till without a venue. */
  endDemo: writes('cashier')
    .input(z.strictObject({}))
    .output(z.looseObject({}))
    .errors(refusing('DEMONSTRATION_ONLY', 'DEMO_IS_SHARED')),
}
