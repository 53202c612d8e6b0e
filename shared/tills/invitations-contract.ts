import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'

/** A till in this cluster. */
const sellingTill = z.looseObject({
  /** Absent until the till first starts. */
  terminalId: z.string().optional(),
  /** The till's name, if somebody gave it one. */
  name: z.string().optional(),
  computer: z.string(),
  running: z.boolean(),
  /** The application's version. Only set while the till is running. */
  version: z.string().optional(),
  /** This is the till that is handling the call. */
  isOwn: z.boolean(),
  /** Once stopped, the till cannot reconnect without a new code. Only a computer that can invite tills knows this. */
  needsCode: z.boolean().optional(),
  /** Set if the till joined by invitation. `revoke` withdraws its access. */
  invited: z
    .looseObject({
      id: z.string(),
      since: z.iso.datetime(),
      /** The address at which the till last reached this computer. `reachable` means that the computer still has that address. */
      address: z.string(),
      reachable: z.boolean(),
      /** When the till's certificate expires. `isRenewing` means that the till gets a new one as soon as it is running. */
      until: z.iso.datetime(),
      isRenewing: z.boolean(),
    })
    .optional(),
})
export type SellingTill = z.infer<typeof sellingTill>

const invitationsState = z.looseObject({
  tills: z.array(sellingTill),
  /**
   * The venue's format version, the highest version that this release supports, and the running tills that support only
   * older versions.
   */
  level: z.looseObject({ house: z.number(), release: z.number(), olderTills: z.array(z.string()) }),
  /** The addresses at which others could reach this computer. Absent if it cannot invite tills. */
  addresses: z.array(z.string()).optional(),
  /** The command that starts another till on this computer. Absent if the computer does not run the nodes. */
  anotherTill: z.string().optional(),
  /** The open invitation. */
  invitation: z.looseObject({ code: z.string(), address: z.string(), until: z.iso.datetime() }).optional(),
  /** How the last invitation ended: a till joined, the invitation expired, or somebody tried to guess the code. */
  ended: z.enum(['joined', 'over', 'guessed']).optional(),
})
export type InvitationsState = z.infer<typeof invitationsState>

/** Tills on other computers that use this computer's cluster. */
export const invitationsContract = {
  /** The current tills and invitation, followed by each change. */
  state: reads('admin').output(eventIterator(invitationsState)),
  /**
   * Opens an invitation for one till, replacing any open invitation. With `keepsData`, the invited computer can become
   * the standby or a voting node. The first such invitation takes a few seconds, because this computer has to scale down
   * to a single node.
   */
  invite: writes('admin')
    .input(
      z.strictObject({
        address: z.ipv4().refine(address => address !== '0.0.0.0'),
        keepsData: z.boolean().optional(),
      }),
    )
    .output(z.looseObject({}))
    .errors(refusing('ADDRESS_UNUSABLE', 'NOT_OWN_CLUSTER', 'CLUSTER_BUSY', 'COMPUTERS_REFUSED')),
  withdraw: writes('admin').input(z.strictObject({})).output(z.looseObject({})),
  /** Issues the till a new certificate without interrupting sales. The old one is rejected from then on. */
  renew: writes('admin')
    .input(z.strictObject({ id: z.string().max(100) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
  /** Disconnects the till immediately and revokes its access. */
  revoke: writes('admin')
    .input(z.strictObject({ id: z.string().max(100) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
}
