import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { message } from '../base/message'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { runBy } from './run-by'

/** A problem with a node. `value` is in milliseconds, a count over fifteen minutes, or a fraction. */
export const finding = z.looseObject({
  is: z.enum([
    'silent',
    'certificate',
    'full',
    'corrupt',
    'slow-disk',
    'slow-commit',
    'slow-peers',
    'restless',
    'failing',
    'little-space',
    'much-unused',
    'old-version',
    'users-read-too-much',
  ]),
  value: z.number().optional(),
  limit: z.number().optional(),
})
export type ClusterFinding = z.infer<typeof finding>

const clusterNode = z.looseObject({
  name: z.string(),
  /** Absent if this till has no address for the member. */
  endpoint: z.string().optional(),
  /** The host at which the other nodes reach this node. */
  computer: z.string().optional(),
  memberId: z.string().optional(),
  /** When `answers` last changed. */
  since: z.iso.datetime().optional(),
  answers: z.boolean(),
  /** False for a learner, which does not count towards the quorum. */
  votes: z.boolean(),
  /** The etcd client's error message, if the node is unreachable. */
  problem: z.string().optional(),
  // The fields below are absent if the node is unreachable or this till's etcd user lacks permission to read them.
  role: z.enum(['leader', 'follower', 'learner']).optional(),
  version: z.string().optional(),
  term: z.number().optional(),
  /** The node's raft index. */
  index: z.number().optional(),
  /** How many changes the node has yet to apply. */
  behind: z.number().optional(),
  roundTripMs: z.number().optional(),
  /** 99th percentiles over five minutes. Absent if the node had no samples. */
  fsyncMs: z.number().optional(),
  commitMs: z.number().optional(),
  dbSizeBytes: z.number().optional(),
  dbInUseBytes: z.number().optional(),
  quotaBytes: z.number().optional(),
  /** The alarms, by their etcd names: `NOSPACE`, `CORRUPT`. */
  alarms: z.array(z.string()).optional(),
  findings: z.array(finding),
})
export type ClusterNode = z.infer<typeof clusterNode>

const nodeName = z.string().regex(/^[\w.-]{1,120}$/)

/** The maintenance tasks that an admin can start. Only one runs at a time. */
export const clusterTask = z.discriminatedUnion('task', [
  /** Compacts the history, reclaims the space on each disk, and lets a full cluster accept writes again. */
  z.strictObject({ task: z.literal('make-room') }),
  z.strictObject({ task: z.literal('compact') }),
  /** Defragments one node at a time, ending with the leader. */
  z.strictObject({ task: z.literal('defragment') }),
  /** Clears alarms whose cause has been resolved. */
  z.strictObject({ task: z.literal('disarm') }),
  z.strictObject({ task: z.literal('move-leader'), node: nodeName }),
  // The tasks below are for nodes that this application runs.
  /** Takes a node down for a few seconds, and measures how long writes are interrupted. */
  z.strictObject({ task: z.literal('drill'), node: nodeName }),
  z.strictObject({ task: z.literal('stop'), node: nodeName }),
  z.strictObject({ task: z.literal('start'), node: nodeName }),
  /** Replaces a node with an empty one, which copies all data from the others. */
  z.strictObject({ task: z.literal('replace'), node: nodeName }),
  z.strictObject({ task: z.literal('resize'), nodes: z.union([z.literal(1), z.literal(3), z.literal(5)]) }),
  // These two tasks are for externally managed nodes on other computers.
  /** Waits for an operator to start the new node with the command given in the task's `step`. */
  z.strictObject({
    task: z.literal('add-member'),
    /** The URL at which the other nodes will reach the new node, such as `http://10.0.0.4:2380`. */
    peerUrl: z.url({ protocol: /^https?$/ }).max(200),
  }),
  z.strictObject({ task: z.literal('remove-member'), node: nodeName }),
])
export type ClusterTask = z.infer<typeof clusterTask>

/** The progress of the running task, or the outcome of the last one. */
const taskState = z.looseObject({
  task: clusterTask,
  since: z.iso.datetime(),
  phase: z.enum(['running', 'done', 'failed']),
  /** The current step, and the node that it affects. */
  step: z
    .looseObject({
      is: z.enum([
        'backing-up',
        'compacting',
        'defragmenting',
        'enlarging',
        'disarming',
        'leading',
        'down',
        'starting',
        'joining',
        'catching-up',
        'leaving',
        'awaited',
      ]),
      node: z.string().optional(),
      /** The command to run on the new node's computer. */
      command: z.string().optional(),
      /** The etcd version that the other nodes run. A node with an older version cannot join them. */
      version: z.string().optional(),
    })
    .optional(),
  /** For a drill: the longest time without a confirmed write. */
  pauseMs: z.number().optional(),
  /**
   * The result of reclaiming space: how much the largest node's file shrank and how much it still holds, plus the
   * smallest quota and whether it increased.
   */
  room: z
    .looseObject({
      freedBytes: z.number(),
      usedBytes: z.number(),
      quotaBytes: z.number().optional(),
      isRaised: z.boolean().optional(),
    })
    .optional(),
  /** The reason, if the task failed. */
  problem: message.optional(),
})
export type TaskState = z.infer<typeof taskState>
export type TaskStep = NonNullable<TaskState['step']>

/** A cluster event as observed by this till, or an event on the till itself. Events are kept across restarts. */
export const clusterEvent = z.looseObject({
  id: z.number().int(),
  at: z.iso.datetime(),
  is: z.enum([
    'quorum-lost',
    'quorum-back',
    'leader',
    'node-silent',
    'node-back',
    'joined',
    'left',
    'found',
    'mended',
    'till-started',
    'till-closed',
    /** The till stopped without being closed properly. */
    'till-cut-off',
    'restored',
    'recovery-began',
    'recovery-ended',
    'store-full',
    'store-has-room',
    'making-room',
    /** A node is unresponsive because its space is being reclaimed. */
    'node-pauses',
    'room-made',
    /** Reclaiming space failed, or the till stopped before it finished. */
    'room-not-made',
    'new-limit',
    'errors-found',
    // These events occur when the venue's computers form the cluster. `node` is then a computer's name.
    'computer-joined',
    'now-main',
    'now-voter',
    'now-copy',
    'now-till',
    'node-failed',
    'drill',
    'shut-out',
    'took-over',
  ]),
  node: z.string().optional(),
  /** The till that ran the nodes, if sales stopped because it was closed. */
  closedTill: z.string().optional(),
  /** The name of the user who performed the failover or restored a backup. */
  by: z.string().optional(),
  /** How long the condition that this event ends had lasted. For a start event, this is how long the till was off. */
  lastedMs: z.number().optional(),
  finding: finding.optional(),
  /** The new limit in bytes, or the number of errors that a check found. */
  figure: z.number().optional(),
})
export type ClusterEvent = z.infer<typeof clusterEvent>

const clusterHealth = z.looseObject({
  /** When the nodes were last polled. */
  at: z.iso.datetime(),
  /** This till's last confirmed guarded write. Sales use this kind of write. */
  lastWrite: z.looseObject({ at: z.iso.datetime(), ms: z.number() }).optional(),
  /** How many more computers or nodes can fail, in the worst case, without stopping sales. -1 if too many have already failed. */
  mayFail: z.looseObject({ computers: z.number().int(), nodes: z.number().int() }),
  /** The median and 99th percentile latency of guarded writes in the last fifteen minutes. */
  confirmation: z.looseObject({ medianMs: z.number(), slowMs: z.number(), count: z.number() }).optional(),
  /**
   * The space left and its growth per day. The limit is the fullest node's quota or the disk, whichever leaves less. The
   * growth is absent until it has been observed for an hour. The quota is absent if a node does not report it.
   */
  space: z.looseObject({
    usedBytes: z.number().optional(),
    /** The size of the largest database file. The etcd quota applies to this size, however little of the file is in use. */
    fileBytes: z.number().optional(),
    quotaBytes: z.number().optional(),
    /** The disk is the limit, so reclaiming space in the cluster does not help. */
    endsWithDisk: z.boolean().optional(),
    growthPerDayBytes: z.number().optional(),
    /** How long the growth has been observed. */
    seenMs: z.number(),
  }),
  /** Free space on the nodes' disk, if this application runs them. */
  diskFreeBytes: z.number().optional(),
  /** The last verified backup, whichever till took it. */
  lastBackup: z
    .looseObject({
      takenAt: z.iso.datetime(),
      bytes: z.number(),
      keys: z.number(),
      oldestAt: z.string().optional(),
    })
    .optional(),
  /** When a backup was last written to a USB drive. */
  stickAt: z.string().optional(),
  /** The time of the next automatic backup, if this till takes them. */
  nextBackupAt: z.iso.datetime().optional(),
  /** This till's last backup failed, or its folder is gone. */
  backupsFail: z.boolean().optional(),
  /** The number of data errors found by the latest check that this till knows about. */
  dataErrors: z
    .looseObject({ by: z.enum(['proof', 'backup']), at: z.string(), count: z.number() })
    .optional(),
  nodes: z.array(clusterNode),
  /** The standby computer's node. It is not among `nodes`, because the tills never send it their requests. */
  standby: clusterNode.optional(),
  /** Newest first. */
  events: z.array(clusterEvent),
  /** The number of sales in progress across all tills. */
  openBaskets: z.number().int(),
  runBy,
  /** Whether this till's etcd user is allowed to run maintenance tasks. With authentication enabled, only `root` is allowed. */
  mayMaintain: z.boolean(),
  task: taskState.optional(),
})
export type ClusterHealth = z.infer<typeof clusterHealth>

/** What this till observed during one ten-second slot. */
const historyPoint = z.object({
  /** Counted on a monotonic clock, so that setting the computer's clock does not reorder the history. */
  slot: z.number().int(),
  /** When the slot began. */
  at: z.iso.datetime(),
  /** The longest wait for a test write, including its failed attempts. Absent if none was confirmed. */
  writeMs: z.number().optional(),
  /** The number of new orders at all tills. */
  sales: z.number().int(),
  /** The node that became the leader. */
  newLeader: z.string().optional(),
  /** Sales were stopped for all or part of the slot. */
  isOutage: z.boolean(),
  /** Each node's latencies, by name. */
  nodes: z.record(
    z.string(),
    z.object({ roundTripMs: z.number().optional(), fsyncMs: z.number().optional() }),
  ),
})
export type HistoryPoint = z.infer<typeof historyPoint>

/** The etcd cluster that this till uses. */
export const clusterContract = {
  health: reads('admin').output(eventIterator(clusterHealth)),
  /**
   * Streams the last hour: every point at first, and then the points that have changed. While a page is subscribed, the
   * nodes are polled every second instead of every five.
   */
  history: reads('admin').output(eventIterator(z.looseObject({ points: z.array(historyPoint) }))),
  /** Starts a task; `health` reports its progress. */
  begin: writes('admin')
    .input(clusterTask)
    .output(z.looseObject({}))
    .errors(
      refusing(
        'CLUSTER_BUSY',
        'NOT_OWN_CLUSTER',
        'QUORUM_AT_RISK',
        'NODE_SILENT',
        'NOT_FOUND',
        'NODE_EXISTS',
      ),
    ),
  /** Stops waiting for a new node to be started. No other task can be cancelled. */
  callOff: writes('admin').input(z.strictObject({})).output(z.looseObject({})),
}
