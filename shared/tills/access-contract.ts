import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { nodeTest } from './connection-test'

const pem = z.string().max(100_000)

/** The connection settings of a cluster, as a user types them. Certificates and keys are PEM. */
const wantedAccess = z.strictObject({
  endpoints: z
    .array(z.url({ protocol: /^https?$/ }).max(300))
    .min(1)
    .max(9),
  namespace: z.string().min(1).max(200),
  authority: pem.optional(),
  certificate: pem.optional(),
  key: pem.optional(),
  username: z.string().min(1).max(200).optional(),
  password: z.string().min(1).max(1_000).optional(),
})
export type WantedAccess = z.infer<typeof wantedAccess>

/** The connection settings without the secrets. */
const knownAccess = z.looseObject({
  endpoints: z.array(z.string()),
  namespace: z.string(),
  username: z.string().optional(),
  /** The cluster runs on the venue's own computers. They discover each other, so the endpoints are of no use to the user. */
  isShared: z.literal(true).optional(),
})

const accessState = z.looseObject({
  /** The cluster that this terminal uses. Absent for the embedded cluster. */
  now: knownAccess.optional(),
  /** The cluster to use at the next start, unless it is overridden at startup. Absent for the embedded cluster. */
  next: knownAccess.optional(),
  /** Where a saved password and key are stored: in the system's keyring, or in a file that only its owner can read. */
  secretsKeptBy: z.enum(['system', 'file']),
  /** The terminal joined its current cluster by invitation. */
  isInvited: z.literal(true).optional(),
})
export type AccessState = z.infer<typeof accessState>

/**
 * Without `access`, the current settings are used. With `isEdit`, omitted fields keep their current values. However, a
 * saved secret is never sent to a node that it was not meant for.
 */
const about = z.strictObject({ access: wantedAccess.optional(), isEdit: z.boolean().optional() })

const saved = z.looseObject({ saved: z.boolean(), nodes: z.array(nodeTest) })

/**
 * Which cluster this terminal uses, and how it connects. These calls are normally restricted to admins. If nobody can
 * sign in, because the cluster rejects the terminal or has no users yet, anyone at the terminal can make them.
 */
export const accessContract = {
  state: reads('anyone').output(accessState),
  /** Tests the connection to each node, within three seconds. */
  test: reads('anyone')
    .input(about)
    .output(z.looseObject({ nodes: z.array(nodeTest) })),
  /** Saves the settings for the next start, but only if they pass the test, because a till that cannot start cannot sell. */
  save: writes('anyone').input(about).output(saved).errors(refusing('COMPUTERS_REFUSED')),
  /**
   * Like `save`, but fetches the settings from the till that created this invitation code. `evenIfSelling` lets a voting
   * node leave a working cluster, which is necessary once the venue has been restored elsewhere.
   */
  join: writes('anyone')
    .input(z.strictObject({ code: z.string().max(200), evenIfSelling: z.boolean().optional() }))
    .output(saved)
    .errors(refusing('INVITATION_UNUSABLE', 'COMPUTERS_REFUSED')),
  /** Switches to this computer's own cluster at the next start. */
  forget: writes('anyone').output(z.looseObject({})).errors(refusing('COMPUTERS_REFUSED')),
  /** Connects to the inviting computer at its new address, `host`. The computer is recognised by its certificate authority. */
  findInviter: writes('anyone')
    .input(z.strictObject({ host: z.string().regex(/^[\w.-]{1,200}$/) }))
    .output(z.looseObject({}))
    .errors(refusing('INVITATION_UNUSABLE')),
  /** Restarts the terminal with the saved settings. All its pages reconnect. */
  startAgain: writes('anyone').output(z.looseObject({})),
}
