import { z } from 'zod'
import * as recovery from '#shared/backups/recovery'
import { id } from '#shared/base/ids'
import { aggregate } from './aggregate'
import { lateStep } from './drawers'
import { deed } from './terminals'

const common = { secrets: [], repeats: [], training: 'none', since: '0.11.0' } as const

/** The period since the cluster was last rolled back. Within a restore epoch, a revision identifies one transaction. */
export const era = aggregate(
  'era',
  ['of'],
  z.looseObject({
    /** Sorts after the ids of earlier restore epochs. */
    eraId: id,
    /** The id of the venue's first restore epoch. */
    houseId: id,
    clusterId: z.string(),
    /** The restore epoch covers the revisions after this one. */
    from: z.number().int(),
    /** The restore epochs that led to this one. Each maps to the last of its revisions that survives in the cluster. */
    past: z.record(id, z.number().int()),
    /** The tills that have submitted everything in their journals. */
    handedIn: z.array(id),
    /** Present while changes are being recovered. Sales are paused during that time. */
    round: z
      .looseObject({
        /** The tills that were running when the cluster was rolled back. */
        expected: z.array(id),
        replayer: id.optional(),
      })
      .optional(),
    /** Absent until the first recovery round is over. A venue's first restore epoch has no outcome. */
    outcome: recovery.recoveryOutcome.optional(),
  }),
  { ...common, kept: true, person: 'nobody', comesBack: 'never' },
)
export type RestoreEpoch = ReturnType<typeof era.read>
export const restoreEpochKey = era.key('house')

/**
 * A change that a till has submitted for recovery, deflated and base64-encoded. The key is deleted in the transaction
 * that processes the change.
 */
export const handed = aggregate('handed', ['changeId'], z.looseObject({ packedChange: z.string() }), {
  ...common,
  kept: false,
  person: 'by-own-rule',
  secrets: ['packedChange'],
  comesBack: 'never',
})

/** Marks a change as processed, so that it is not recovered twice. */
export const recovered = aggregate(
  'recovered',
  ['changeId'],
  z.looseObject({
    /** The content of the audit record, if the change was recovered without it. Reports and the audit read this instead. */
    deed: deed.optional(),
  }),
  { ...common, kept: false, person: 'nobody', comesBack: 'alone' },
)

/** A drawer step keeps its `step` until it is resolved, so that it can be carried out again. */
const storedConflict = recovery.conflict.extend({ step: lateStep.optional() })

export const conflict = aggregate('conflict', ['changeId'], storedConflict, {
  ...common,
  kept: true,
  person: 'nobody',
  repeats: ['changeId'],
  comesBack: 'alone',
})

/** The keys that a replay deletes for an erasure. The journals only learn from etcd about deletions of keys that existed. */
const erased = z.array(z.object({ key: z.string(), was: z.string().optional() })).optional()

/**
 * A transaction without an audit record writes this key, so that other tills can tell that it came from this application.
 * Changes made by other programs are not journalled, and a restore undoes them.
 */
export const stamp = aggregate('stamp', ['of'], z.looseObject({ erased }), {
  ...common,
  kept: false,
  person: 'by-own-rule',
  comesBack: 'never',
})
