import { z } from 'zod'

const reason = z.enum([
  /** No computer was invited to keep the data yet. */
  'not-shared',
  /** The venue has no such computer any more. */
  'unknown',
  /** A computer cannot shut itself out. */
  'itself',
  /** Selling would stop without `detail`. */
  'needed',
  /** Three votes need three computers that keep data and are on. */
  'too-few',
  /** The computer `detail` is silent, or none was found at the address `detail`. */
  'silent',
  /** The computer `detail` has no copy of the data. */
  'no-data',
  /** No take-over: the computer `detail` answers, and sells. */
  'sells',
  /** No take-over here: the computer `detail` has more. */
  'further',
  /** This computer votes, so it cannot leave for another venue. */
  'votes',
  /** This computer's etcd is older than the venue's, which is `detail` and could not be fetched. */
  'older-etcd',
  /** A take-over or restore is under way. */
  'busy',
  /** The name or the password is wrong, or is not a manager's or an admin's. */
  'password',
  /** `detail` says why, in the system's words. */
  'failed',
])
export type ComputersReason = z.infer<typeof reason>

export const computersRefusals = {
  COMPUTERS_REFUSED: { status: 409, data: z.looseObject({ reason, detail: z.string() }) },
} as const
