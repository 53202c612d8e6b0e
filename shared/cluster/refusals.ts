import { z } from 'zod'
import { obstacle } from '../backups/obstacle'
import { message } from '../base/message'
import { operatingSystem } from '../base/paths'
import { runBy } from './run-by'

/** Refusals related to maintaining the cluster and its tills. */
export const clusterRefusals = {
  /** This method of recovering the nodes failed. */
  RESCUE_FAILED: { status: 500, data: z.looseObject({ detail: message }) },
  /** Only the operator of the cluster can restore it and maintain its nodes. */
  NOT_OWN_CLUSTER: { status: 409, data: z.looseObject({ runBy }) },
  /** `places`: the sale's places that now belong to other customers. */
  NOT_BROUGHT_BACK: { status: 409, data: obstacle },
  /** Another cluster task is running. If it is running on another till, `other` identifies the user and the terminal. */
  CLUSTER_BUSY: {
    status: 409,
    data: z.looseObject({
      other: z.looseObject({ username: z.string(), terminalId: z.string(), task: z.string() }).optional(),
    }),
  },
  /** A node is unreachable, but is needed while the others are defragmented in turn. */
  NODE_SILENT: { status: 409, data: z.looseObject({ node: z.string() }) },
  /** A voting node already has this address. */
  NODE_EXISTS: { status: 409, data: z.looseObject({ node: z.string(), peerUrl: z.string() }) },
  /** A typed path is not an absolute path on this computer's operating system. */
  BAD_PATH: {
    status: 400,
    data: z.looseObject({
      path: z.string(),
      problem: z.enum(['foreign', 'relative', 'unusable']),
      system: operatingSystem,
    }),
  },
  /** This computer cannot write to the folder configured for its backups or summaries. */
  FOLDER_UNWRITABLE: {
    status: 409,
    /** `missing`: the first folder in the path that does not exist. */
    data: z.looseObject({ folder: z.string(), missing: z.string().optional() }),
  },
  /** This computer cannot listen for other tills at this address. */
  ADDRESS_UNUSABLE: { status: 409, data: z.looseObject({ address: z.string() }) },
  /** `stranger`: the responding computer is not the one that created the code. `revoked`: the till's access was revoked. */
  INVITATION_UNUSABLE: {
    status: 409,
    data: z.looseObject({ reason: z.enum(['mistyped', 'own', 'silent', 'over', 'stranger', 'revoked']) }),
  },
  /** Taking one node away would leave too few reachable nodes for a quorum. */
  QUORUM_AT_RISK: { status: 409, data: z.looseObject({ answering: z.number(), needed: z.number() }) },
  OLDER_TILLS: { status: 409, data: z.looseObject({ terminalIds: z.array(z.string()) }) },
} as const
