import { eventIterator, oc } from '@orpc/contract'
import { z } from 'zod'
import type { StepName } from '../orders/steps'
import type { RequiredRole } from '../users/roles'
import { refusing } from './refusals'

/** The metadata of every procedure: the role it needs, and whether it changes anything. */
export interface ProcedureMeta {
  needs: RequiredRole
  writes: boolean
  /** The step that the supervisor's `approval` in the input must cover. */
  step?: StepName
  /** Served by an offline service, so it works even while the terminal is down. */
  isOfOfflineService?: true
}

const base = oc
  .$meta<ProcedureMeta>({ needs: 'admin', writes: true })
  .errors(
    refusing(
      'BAD_REQUEST',
      'NOT_SIGNED_IN',
      'FORBIDDEN',
      'STARTING',
      'NO_QUORUM',
      'LOCKED_AFTER_RESTORE',
      'CLUSTER_REFUSED',
      'UNREADABLE',
    ),
  )

/** A read-only procedure. */
export const reads = (needs: RequiredRole) => base.meta({ needs, writes: false })

/** A procedure that writes to the cluster, so its outcome may be unknown. */
export const writes = (needs: RequiredRole) =>
  base
    .meta({ needs, writes: true })
    .errors(refusing('OUTCOME_UNKNOWN', 'STORAGE_FULL', 'UPDATE_NEEDED', 'HOUSE_NOT_RAISED'))

/** A procedure that works from the till's local files. It requires no role, because sign-in needs the cluster. */
export const withoutCluster = base.meta({ needs: 'anyone', writes: false, isOfOfflineService: true })

/** A cashier's step that may need a supervisor's approval. */
export const writesStep = (step: StepName) => writes('cashier').meta({ needs: 'cashier', writes: true, step })

/**
 * A feed: a snapshot followed by each change, all tagged with their etcd revision. A reconnecting page passes its last
 * `revision` as `since` and receives only what it missed. It gets a new snapshot if that revision is no longer available
 * or belongs to another cluster (`epoch`).
 */
export function feedOf<S extends z.ZodType, C extends z.ZodType>(snapshot: S, change: C) {
  return eventIterator(
    z.discriminatedUnion('kind', [
      z.looseObject({
        kind: z.literal('snapshot'),
        epoch: z.string(),
        revision: z.number(),
        value: snapshot,
      }),
      z.looseObject({ kind: z.literal('change'), revision: z.number(), value: change }),
    ]),
  )
}

/** The last feed position that a reconnecting page received. */
export const resume = z
  .strictObject({ epoch: z.string().max(80), revision: z.number().int().min(0) })
  .optional()
