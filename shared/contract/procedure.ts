import { eventIterator, oc } from '@orpc/contract'
import { z } from 'zod'
import type { StepName } from '../users/approvals'
import type { RequiredRole } from '../users/roles'
import { refusing } from './refusals'

/** The metadata of every procedure: the role it needs, and whether it changes anything. */
export interface ProcedureMeta {
  needs: RequiredRole
  writes: boolean
  /** The step that a supervisor's `approval` in its input must have been given for. */
  step?: StepName
  /** An offline service serves it, also while the terminal is not up. */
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

/** A procedure that only reads. */
export const reads = (needs: RequiredRole) => base.meta({ needs, writes: false })

/** A procedure that changes the cluster, and so may end without a known outcome. */
export const writes = (needs: RequiredRole) =>
  base
    .meta({ needs, writes: true })
    .errors(refusing('OUTCOME_UNKNOWN', 'STORAGE_FULL', 'UPDATE_NEEDED', 'HOUSE_NOT_RAISED'))

/** A procedure that works from the till's own files. Nobody can sign in without the cluster, so it names no role. */
export const withoutCluster = base.meta({ needs: 'anyone', writes: false, isOfOfflineService: true })

/** A cashier's step that may need a supervisor's approval. */
export const writesStep = (step: StepName) => writes('cashier').meta({ needs: 'cashier', writes: true, step })

/**
 * A feed: first what is known now, then each change, each with the etcd revision it is true at. A page that
 * reconnects passes the last `revision` it has as `since` and gets only what it missed, or a new snapshot when that
 * is no longer known or comes from another cluster (`epoch`).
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
