import { z } from 'zod'
import * as recovery from '#shared/backups/recovery'
import { id } from '#shared/base/ids'
import { aggregate } from './aggregate'
import { deed } from './terminals'

const common = { secrets: [], repeats: [], training: 'none', since: '0.11.0' } as const

/** The cluster's time since it last went back. Within a restore epoch, a revision names one transaction. */
export const era = aggregate(
  'era',
  ['of'],
  z.looseObject({
    /** Sorts after the ids of earlier restore epochs. */
    eraId: id,
    /** The id of the venue's first restore epoch. */
    houseId: id,
    clusterId: z.string(),
    /** The restore epoch has the revisions after this one. */
    from: z.number().int(),
    /** The earlier restore epochs that led to this one, each with the last revision that the cluster has of it. */
    past: z.record(id, z.number().int()),
    /** The tills whose journals have nothing more to bring. */
    handedIn: z.array(id),
    /** Present while changes come back. Nobody sells then. */
    round: z
      .looseObject({
        /** Tills that were running when the cluster went back. */
        expected: z.array(id),
        replayer: id.optional(),
      })
      .optional(),
    /** Absent until the restore epoch's first round is over, and in a venue's first restore epoch. */
    outcome: recovery.recoveryOutcome.optional(),
  }),
  { ...common, kept: true, person: 'nobody', comesBack: 'never' },
)
export type RestoreEpoch = ReturnType<typeof era.read>
export const restoreEpochKey = era.key('house')

/** A change that a till has handed in, deflated and in base64. The transaction that deals with it deletes it. */
export const handed = aggregate('handed', ['changeId'], z.looseObject({ packedChange: z.string() }), {
  ...common,
  kept: false,
  person: 'by-own-rule',
  secrets: ['packedChange'],
  comesBack: 'never',
})

/** Marks a change as dealt with, so that no journal brings it a second time. */
export const recovered = aggregate(
  'recovered',
  ['changeId'],
  z.looseObject({
    /** What its audit record said, for a change that came back without it. Reports and the audit read this instead. */
    deed: deed.optional(),
  }),
  { ...common, kept: false, person: 'nobody', comesBack: 'alone' },
)

export const conflict = aggregate('conflict', ['changeId'], recovery.conflict, {
  ...common,
  kept: true,
  person: 'nobody',
  repeats: ['changeId'],
  comesBack: 'alone',
})

/** The keys that a replay deletes for an erasure. etcd tells the journals only of those that were there. */
const erased = z.array(z.object({ key: z.string(), was: z.string().optional() })).optional()

/**
 * A transaction without an audit record writes this key, so that other tills know it for the application's. What
 * another program does to the keys is in no journal, and a restore undoes it.
 */
export const stamp = aggregate('stamp', ['of'], z.looseObject({ erased }), {
  ...common,
  kept: false,
  person: 'by-own-rule',
  comesBack: 'never',
})
