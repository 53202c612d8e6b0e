import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'

/** A till of this cluster. */
const sellingTill = z.looseObject({
  /** Absent until it starts for the first time. */
  terminalId: z.string().optional(),
  /** The till's name, if somebody gave it one. */
  name: z.string().optional(),
  computer: z.string(),
  /** It has no screen, and sells inside this other till. */
  hostedBy: z.string().optional(),
  running: z.boolean(),
  /** The application's version, while the till runs. */
  version: z.string().optional(),
  /** This is the till that answers the call. */
  isOwn: z.boolean(),
  /** Set if the till joined by an invitation, which `revoke` takes back. */
  invited: z
    .looseObject({
      id: z.string(),
      since: z.iso.datetime(),
      /** The address at which the till last found this computer. `reachable`: this computer still has it. */
      address: z.string(),
      reachable: z.boolean(),
      /** When the till's certificate expires. `isRenewing`: the till gets a new one as soon as it runs. */
      until: z.iso.datetime(),
      isRenewing: z.boolean(),
    })
    .optional(),
})
export type SellingTill = z.infer<typeof sellingTill>

const invitationsState = z.looseObject({
  tills: z.array(sellingTill),
  /** The venue's level, the highest that this release knows, and the running tills that know less than that. */
  level: z.looseObject({ house: z.number(), release: z.number(), olderTills: z.array(z.string()) }),
  /** Where others could reach this computer; absent where it cannot invite. */
  addresses: z.array(z.string()).optional(),
  /** The command that starts another till on this computer; absent where it does not run the nodes. */
  anotherTill: z.string().optional(),
  /** The open invitation. */
  invitation: z.looseObject({ code: z.string(), address: z.string(), until: z.iso.datetime() }).optional(),
  /** How the last invitation ended: a till joined, it expired, or somebody tried to guess its code. */
  ended: z.enum(['joined', 'over', 'guessed']).optional(),
})
export type InvitationsState = z.infer<typeof invitationsState>

/** Tills on other computers that use this computer's cluster. */
export const invitationsContract = {
  /** The tills and the invitation, now and at each change. */
  state: reads('admin').output(eventIterator(invitationsState)),
  /**
   * Opens an invitation for one till, replacing any open one. With `keepsData`, its computer may become the copy or get a
   * vote. The first such invitation takes some seconds, because this computer's nodes shrink to one.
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
  /** The till gets a new certificate while it sells, and the one it has is refused from then on. */
  renew: writes('admin')
    .input(z.strictObject({ id: z.string().max(100) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
  /** Cuts the till off at once and does not let it in again. */
  revoke: writes('admin')
    .input(z.strictObject({ id: z.string().max(100) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
}
