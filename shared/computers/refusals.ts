import { z } from 'zod'

const reason = z.enum([
  /** No computer has been invited to store the data yet. */
  'not-shared',
  /** The computer is no longer part of the cluster. */
  'unknown',
  /** A computer cannot revoke its own access. */
  'itself',
  /** Sales would stop without the computer named in `detail`. */
  'needed',
  /** Three voting nodes require three running computers that store data. */
  'too-few',
  /** The computer named in `detail` is unreachable, or no computer was found at the address in `detail`. */
  'silent',
  /** The computer named in `detail` has no copy of the data. */
  'no-data',
  /** Failover refused: the computer named in `detail` is reachable and selling. */
  'sells',
  /** Failover to this computer refused: the computer named in `detail` has newer data. */
  'further',
  /** This computer is a voting node, so it cannot leave to join another venue. */
  'votes',
  /** This computer's etcd is older than the cluster's version (`detail`), and that version could not be downloaded. */
  'older-etcd',
  /** A failover or restore is in progress. */
  'busy',
  /** The username or password is wrong, or the user is not a manager or admin. */
  'password',
  /** No second cluster responds any more, or this till has already begun to join it. */
  'no-second-cluster',
  /** `detail` holds the system's error message. */
  'failed',
])
export type ComputersReason = z.infer<typeof reason>

export const computersRefusals = {
  COMPUTERS_REFUSED: { status: 409, data: z.looseObject({ reason, detail: z.string() }) },
} as const
