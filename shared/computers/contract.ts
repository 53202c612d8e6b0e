import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { savedPacksContract } from '../packs/contract'
import { topology } from './topology'

const id = z.string().max(100)
const done = z.looseObject({})
const changes = writes('admin').errors(refusing('COMPUTERS_REFUSED'))

/** Which computers keep the venue's data. Each change returns at once, and `standstill.house` shows how it goes on. */
export const computersContract = {
  /** With one vote, `main` gets it: by default this computer if it votes, else the one that leads. */
  setVotes: changes.input(z.strictObject({ votes: z.literal([1, 3]), main: id.optional() })).output(done),
  setKeepsData: changes.input(z.strictObject({ id, keepsData: z.boolean() })).output(done),
  /** Shuts a computer out, and opens an invitation for its successor, which `invitations.state` shows. */
  replace: changes.input(z.strictObject({ id })).output(done).errors(refusing('ADDRESS_UNUSABLE')),
  /** Shuts a computer out, and revokes the keys with which it signed tickets. */
  reportStolen: changes.input(z.strictObject({ id })).output(done),
  /** Kills a computer's node for ten seconds. Answers when it is back, with the longest pause in selling. */
  drill: changes
    .input(z.strictObject({ id }))
    .output(z.looseObject({ pauseMs: z.number() }))
    .errors(refusing('CLUSTER_BUSY')),
}

const decides = writes('anyone').errors(refusing('COMPUTERS_REFUSED'))

/** What works at a till while nobody can sign in, even before it has started. */
export const standstillContract = {
  topology: reads('anyone').output(eventIterator(topology)),
  /** Answers the stop `asking` for all computers: nobody has taken over. */
  sellHere: decides.output(done),
  /** Looks for the other computers at an address or name that a person has typed. */
  lookAt: decides.input(z.strictObject({ host: z.string().regex(/^[\w.-]{1,200}$/) })).output(done),
  /**
   * Checks a manager's or an admin's password against what this till last knew. For a quarter of an hour, while selling
   * is stopped, the page may then take over, restore (`rescue.*`) and enter a new code (`access.*`).
   */
  unlock: decides
    .input(z.strictObject({ username: z.string().max(200), password: z.string().max(1_000) }))
    .output(done)
    .errors(refusing('SIGN_IN_PAUSED')),
  /** Makes this computer the main one. Answers when its node leads. */
  takeOver: decides.output(done),
  ...savedPacksContract,
}
