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

/** 99th percentiles over five minutes. Absent if the node does not report them, or had nothing to time. */
const times = {
  fsyncMs: z.number().optional(),
  commitMs: z.number().optional(),
}

const clusterNode = z.looseObject({
  name: z.string(),
  /** Absent for a member that this till has no address of. */
  endpoint: z.string().optional(),
  /** The node's host, as the other nodes reach it. */
  computer: z.string().optional(),
  memberId: z.string().optional(),
  /** When `answers` last changed. */
  since: z.iso.datetime().optional(),
  answers: z.boolean(),
  /** False for a learner, which does not count towards the quorum. */
  votes: z.boolean(),
  /** The etcd client's error message, if the node does not answer. */
  problem: z.string().optional(),
  // The fields below are absent if the node is unreachable, or this till's etcd user may not read them.
  role: z.enum(['leader', 'follower', 'learner']).optional(),
  version: z.string().optional(),
  term: z.number().optional(),
  /** How many changes the node has yet to apply. */
  behind: z.number().optional(),
  roundTripMs: z.number().optional(),
  ...times,
  peerMs: z.number().optional(),
  dbSizeBytes: z.number().optional(),
  dbInUseBytes: z.number().optional(),
  quotaBytes: z.number().optional(),
  /** As etcd calls them: `NOSPACE`, `CORRUPT`. */
  alarms: z.array(z.string()).optional(),
  /** Counted over the last fifteen minutes. */
  leaderChanges: z.number().optional(),
  proposalsFailed: z.number().optional(),
  slowApplies: z.number().optional(),
  proposalsPending: z.number().optional(),
  findings: z.array(finding),
})
export type ClusterNode = z.infer<typeof clusterNode>

const nodeName = z.string().regex(/^[\w.-]{1,120}$/)

/** The maintenance tasks that an admin can start. Only one runs at a time. */
export const clusterTask = z.discriminatedUnion('task', [
  /** Compacts the history, returns its space to each disk, and lets a full cluster accept writes again. */
  z.strictObject({ task: z.literal('make-room') }),
  z.strictObject({ task: z.literal('compact') }),
  /** One node after another, the leader last. */
  z.strictObject({ task: z.literal('defragment') }),
  /** Ends alarms whose cause is gone. */
  z.strictObject({ task: z.literal('disarm') }),
  z.strictObject({ task: z.literal('move-leader'), node: nodeName }),
  // The tasks below are for nodes that this application runs.
  /** Fails a node for some seconds, and measures how long no write is confirmed. */
  z.strictObject({ task: z.literal('drill'), node: nodeName }),
  z.strictObject({ task: z.literal('stop'), node: nodeName }),
  z.strictObject({ task: z.literal('start'), node: nodeName }),
  /** Replaces a node with an empty one, which copies all data from the others. */
  z.strictObject({ task: z.literal('replace'), node: nodeName }),
  z.strictObject({ task: z.literal('resize'), nodes: z.union([z.literal(1), z.literal(3), z.literal(5)]) }),
  // These two are for nodes that somebody else runs, on other computers.
  /** Waits until somebody starts the new node there, with the command given in the task's `step`. */
  z.strictObject({
    task: z.literal('add-member'),
    /** Where the other nodes will reach it, such as `http://10.0.0.4:2380`. */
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
  /** What is being done now, and with which node. */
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
      /** The command to run on the computer of the awaited node. */
      command: z.string().optional(),
      /** The version of etcd that the other nodes run: an older one cannot join them. */
      version: z.string().optional(),
    })
    .optional(),
  /** For a drill: the longest time without a confirmed write. */
  pauseMs: z.number().optional(),
  /** After making room: by how much the largest node's file shrank, what it still holds, the smallest quota, and whether that rose. */
  room: z
    .looseObject({
      freedBytes: z.number(),
      usedBytes: z.number(),
      quotaBytes: z.number().optional(),
      isRaised: z.boolean().optional(),
    })
    .optional(),
  /** Why, if the task failed. */
  problem: message.optional(),
})
export type TaskState = z.infer<typeof taskState>
export type TaskStep = NonNullable<TaskState['step']>

/** An event of the cluster as this till saw it, or of the till itself. Events are kept across restarts. */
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
    /** A node is silent because room is being made on it. */
    'node-pauses',
    'room-made',
    /** Making room failed, or the till stopped meanwhile. */
    'room-not-made',
    'new-limit',
    'errors-found',
    // Where the venue's computers are the cluster. `node` is then a computer's name.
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
  /** The till that ran the nodes, if closing it stopped selling. */
  closedTill: z.string().optional(),
  /** The name of the person who took over, or restored a backup. */
  by: z.string().optional(),
  /** If the event ends a condition, how long that lasted. For a start, how long the till was off. */
  lastedMs: z.number().optional(),
  finding: finding.optional(),
  /** The bytes of a new limit, or how many errors a check has found. */
  figure: z.number().optional(),
})
export type ClusterEvent = z.infer<typeof clusterEvent>

const clusterHealth = z.looseObject({
  /** When the nodes were last asked. */
  at: z.iso.datetime(),
  /** This till's last confirmed guarded write, the kind of write that a sale needs. */
  lastWrite: z.looseObject({ at: z.iso.datetime(), ms: z.number() }).optional(),
  /**
   * How many more computers or nodes, whichever they are, may fail without stopping sales; -1: too many have failed.
   */
  mayFail: z.looseObject({ computers: z.number().int(), nodes: z.number().int() }),
  /** The median and the 99th percentile of guarded writes in the last fifteen minutes. */
  confirmation: z.looseObject({ medianMs: z.number(), slowMs: z.number(), count: z.number() }).optional(),
  /**
   * The space left in the fullest node's quota, or on the disk if that is less, and the growth per day. The growth is
   * absent until an hour has been observed; the quota is absent if a node does not report it.
   */
  space: z.looseObject({
    usedBytes: z.number().optional(),
    /**
     * The size of the largest database file. Etcd's quota applies to this size, however little of the file is in use.
     */
    fileBytes: z.number().optional(),
    quotaBytes: z.number().optional(),
    /** The disk is the limit, so making room in the cluster does not help. */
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
  /** When a backup was last written to a stick. */
  stickAt: z.string().optional(),
  /** The time of the next automatic backup, if this till takes them. */
  nextBackupAt: z.iso.datetime().optional(),
  /** This till's last backup failed, or its folder is gone. */
  backupsFail: z.boolean().optional(),
  /** The latest check that this till knows of has found so many errors in the data. */
  dataErrors: z
    .looseObject({ by: z.enum(['proof', 'backup']), at: z.string(), count: z.number() })
    .optional(),
  nodes: z.array(clusterNode),
  /** The newest first. */
  events: z.array(clusterEvent),
  /** Sales that are under way, at all tills. */
  openBaskets: z.number().int(),
  runBy,
  /** This till's etcd user may run maintenance tasks. If etcd has users, only `root` may. */
  mayMaintain: z.boolean(),
  task: taskState.optional(),
})
export type ClusterHealth = z.infer<typeof clusterHealth>

/** One sample of a node, for its chart. */
const nodePoint = z.looseObject({ at: z.iso.datetime(), roundTripMs: z.number().optional(), ...times })
export type NodePoint = z.infer<typeof nodePoint>

/** The etcd cluster that this till uses. */
export const clusterContract = {
  /** The cluster's health, now and at each change: every second while a page listens. */
  health: reads('admin').output(eventIterator(clusterHealth)),
  /** The last hour of each node, by its name, a point every ten seconds. */
  history: reads('admin').output(
    z.looseObject({ nodes: z.array(z.looseObject({ name: z.string(), points: z.array(nodePoint) })) }),
  ),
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
  /** Stops waiting for somebody to start a new node. No other task can be called off. */
  callOff: writes('admin').input(z.strictObject({})).output(z.looseObject({})),
}
