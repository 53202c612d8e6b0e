import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { leftOpen } from '../backups/left-open'
import { message } from '../base/message'
import { reads } from '../contract/procedure'

/** The topics of an integrity check. Each is covered by several audit rules. */
export const integrityCheckTopics = [
  'places',
  'orders',
  'money',
  'numbers',
  'trail',
  'customers',
  'baskets',
  'values',
  'terminals',
] as const
const topic = z.enum(integrityCheckTopics)
export type IntegrityCheckTopic = z.infer<typeof topic>

const violation = z.looseObject({
  topic,
  /** The invariant, in one sentence. */
  sentence: message,
  /** The most relevant key first. */
  keys: z.array(z.string()),
  detail: message,
})
export type IntegrityCheckViolation = z.infer<typeof violation>

/** The running terminals, grouped by whether they match the cluster, differ from it, or did not respond. */
const comparedTerminals = z.looseObject({
  same: z.array(z.string()),
  differ: z.array(z.string()),
  silent: z.array(z.string()),
})
export type ComparedTerminals = z.infer<typeof comparedTerminals>

export const integrityCheckResult = z.looseObject({
  /** The cluster revision that the results below apply to, and when it was reached. */
  revision: z.number().int(),
  at: z.iso.datetime(),
  seconds: z.number(),
  /**
   * How many items of each kind were checked. `numbers` counts order, receipt and invoice numbers, and `records` counts
   * audit records.
   */
  counts: z.looseObject({
    keys: z.number(),
    claims: z.number(),
    orders: z.number(),
    baskets: z.number(),
    numbers: z.number(),
    records: z.number(),
    purchases: z.number(),
  }),
  /** Payments minus refunds across all orders, in minor units, keyed by currency. */
  kept: z.record(z.string(), z.number()),
  /** Absent if the store was full, because querying the terminals requires a write. */
  terminals: comparedTerminals.optional(),
  /** The number of violations by topic; topics without any are omitted. */
  found: z.partialRecord(topic, z.number()),
  /** The first violations of each topic. */
  violations: z.array(violation),
  leftOpen: leftOpen.optional(),
  /** The `populate` command is running or was interrupted. */
  isHalfFilled: z.boolean().optional(),
})
export type IntegrityCheckResult = z.infer<typeof integrityCheckResult>

const integrityCheckState = z.looseObject({
  /** How many keys the running check has read. It evaluates the rules once it has read them all. */
  running: z.looseObject({ done: z.number(), total: z.number() }).optional(),
  /** The last completed check's result, which is kept while the next check runs. */
  result: integrityCheckResult.optional(),
  /** Why the last check did not complete. */
  failed: z.enum(['no-answer', 'ended']).optional(),
})
export type IntegrityCheckState = z.infer<typeof integrityCheckState>

/** The integrity check verifies that nothing was sold twice, lost or miscounted, by reading the whole cluster at one revision. */
export const integrityCheckContract = {
  /** Streams the check's current state and every change to it. */
  state: reads('admin').output(eventIterator(integrityCheckState)),
  /** Starts a check, unless one is running. Sales continue while it runs. */
  begin: reads('admin').input(z.strictObject({})).output(z.looseObject({})),
  /** Cancels the running check. */
  cancel: reads('admin').input(z.strictObject({})).output(z.looseObject({})),
}
