import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { leftOpen } from '../backups/left-open'
import { message } from '../base/message'
import { reads } from '../contract/procedure'

/** The topics of a proof. Several audit rules check each one. */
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
  /** What must hold, in one sentence. */
  sentence: message,
  /** The most relevant key first. */
  keys: z.array(z.string()),
  detail: message,
})
export type IntegrityCheckViolation = z.infer<typeof violation>

/** The running terminals: those that match the cluster, those that differ, and those that did not answer. */
const comparedTerminals = z.looseObject({
  same: z.array(z.string()),
  differ: z.array(z.string()),
  silent: z.array(z.string()),
})
export type ComparedTerminals = z.infer<typeof comparedTerminals>

export const integrityCheckResult = z.looseObject({
  /** Everything below is true at this revision of the cluster, which was reached at this instant. */
  revision: z.number().int(),
  at: z.iso.datetime(),
  seconds: z.number(),
  /** How many of each were checked. `numbers`: order, receipt and invoice numbers; `records`: audit records. */
  counts: z.looseObject({
    keys: z.number(),
    claims: z.number(),
    orders: z.number(),
    baskets: z.number(),
    numbers: z.number(),
    records: z.number(),
    purchases: z.number(),
  }),
  /** The payments of all orders less their refunds, by currency, in minor units. */
  kept: z.record(z.string(), z.number()),
  /** Absent if the store was full: asking the terminals is a write. */
  terminals: comparedTerminals.optional(),
  /** The number of violations by topic; topics without any are omitted. */
  found: z.partialRecord(topic, z.number()),
  /** The first violations of each topic. */
  violations: z.array(violation),
  leftOpen: leftOpen.optional(),
  /** The command `populate` runs or was stopped. */
  isHalfFilled: z.boolean().optional(),
})
export type IntegrityCheckResult = z.infer<typeof integrityCheckResult>

const integrityCheckState = z.looseObject({
  /** How many keys the running proof has read. Once it has read all, it checks the rules. */
  running: z.looseObject({ done: z.number(), total: z.number() }).optional(),
  /** The last completed proof; it stays while the next one runs. */
  result: integrityCheckResult.optional(),
  /** Why the last proof did not complete. */
  failed: z.enum(['no-answer', 'ended']).optional(),
})
export type IntegrityCheckState = z.infer<typeof integrityCheckState>

/** The proof that nothing was sold twice, lost, or miscounted: everything in the cluster, read at one revision. */
export const integrityCheckContract = {
  /** The proof's state, now and at each change. */
  state: reads('admin').output(eventIterator(integrityCheckState)),
  /** Starts a proof, unless one is running. Selling goes on meanwhile. */
  begin: reads('admin').input(z.strictObject({})).output(z.looseObject({})),
  /** Cancels the running proof. */
  cancel: reads('admin').input(z.strictObject({})).output(z.looseObject({})),
}
