import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { savedPacksContract } from '../packs/contract'
import { keptCluster } from './second-cluster'
import { topology } from './topology'

const id = z.string().max(100)
const done = z.looseObject({})
const changes = writes('admin').errors(refusing('COMPUTERS_REFUSED'))

/** Manages the computers that store the venue's data. Each change returns at once; `standstill.topology` shows its progress. */
export const computersContract = {
  /** With a single voting node, `main` selects it. The default is this computer if it votes, and the leader otherwise. */
  setVotes: changes.input(z.strictObject({ votes: z.literal([1, 3]), main: id.optional() })).output(done),
  setKeepsData: changes.input(z.strictObject({ id, keepsData: z.boolean() })).output(done),
  /** Revokes a computer's access and opens an invitation for its replacement, shown by `invitations.state`. */
  replace: changes.input(z.strictObject({ id })).output(done).errors(refusing('ADDRESS_UNUSABLE')),
  /** Revokes a computer's access and its ticket signing keys. */
  reportStolen: changes.input(z.strictObject({ id })).output(done),
  /** Kills a computer's node for ten seconds. Once the node is back, returns the longest pause in sales. */
  drill: changes
    .input(z.strictObject({ id }))
    .output(z.looseObject({ pauseMs: z.number() }))
    .errors(refusing('CLUSTER_BUSY')),
}

const credentials = z.strictObject({ username: z.string().max(200), password: z.string().max(1_000) })
const decides = writes('anyone').errors(refusing('COMPUTERS_REFUSED'))

/** Procedures available while sign-in is impossible, even before the till has finished starting. */
export const standstillContract = {
  topology: reads('anyone').output(eventIterator(topology)),
  /** Resolves the `asking` stop on all computers by confirming that no failover has happened. */
  sellHere: decides.output(done),
  /** Looks for the other computers at an address or host name entered by the user. */
  lookAt: decides.input(z.strictObject({ host: z.string().regex(/^[\w.-]{1,200}$/) })).output(done),
  /**
   * Checks a manager's or admin's password against this till's cached data. For the next 15 minutes, while sales are
   * stopped, the page is allowed to fail over, restore (`rescue.*`) and enter a new code (`access.*`).
   */
  unlock: decides.input(credentials).output(done).errors(refusing('SIGN_IN_PAUSED')),
  /** Makes this computer the primary. Resolves once its node is the leader. */
  takeOver: decides.output(done),
  /**
   * Chooses between this cluster and the second cluster; the status shows the progress. It needs an admin's password even
   * if one is signed in, because the other cluster verifies the choice with a key that is derived from it.
   */
  chooseCluster: decides
    .input(credentials.extend({ keep: keptCluster }))
    .output(done)
    .errors(refusing('SIGN_IN_FAILED', 'SIGN_IN_PAUSED')),
  ...savedPacksContract,
}
