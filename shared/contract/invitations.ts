import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { refusing } from '../errors/refusals'
import { reads, writes } from './procedure'

/** A till of this cluster. */
const sellingTill = z.looseObject({
  /** Absent until it starts for the first time. */
  terminalId: z.string().optional(),
  /** What people call it, where somebody gave it a name. */
  name: z.string().optional(),
  computer: z.string(),
  running: z.boolean(),
  /** Of the application, while it runs. */
  version: z.string().optional(),
  /** The one that is asked. */
  isOwn: z.boolean(),
  /** It came by an invitation, which `revoke` takes back. */
  invited: z
    .looseObject({
      id: z.string(),
      since: z.iso.datetime(),
      /** Where it found this computer last; `reachable`: that is still its address. */
      address: z.string(),
      reachable: z.boolean(),
      /** When its certificate ends; `isRenewing`: it gets another one as soon as it runs. */
      until: z.iso.datetime(),
      isRenewing: z.boolean(),
    })
    .optional(),
})
export type SellingTill = z.infer<typeof sellingTill>

const invitationsState = z.looseObject({
  tills: z.array(sellingTill),
  /** The house's level, the highest that this release knows, and the running tills that know less than that. */
  level: z.looseObject({ house: z.number(), release: z.number(), olderTills: z.array(z.string()) }),
  /** Where others could reach this computer; absent where it does not run the nodes, and so cannot invite. */
  addresses: z.array(z.string()).optional(),
  /** The command that starts another till on this computer; absent where it does not run the nodes. */
  anotherTill: z.string().optional(),
  /** The one that is open. */
  invitation: z.looseObject({ code: z.string(), address: z.string(), until: z.iso.datetime() }).optional(),
  /** How the last one ended: a till came, its time was over, or somebody guessed at it. */
  ended: z.enum(['joined', 'over', 'guessed']).optional(),
})
export type InvitationsState = z.infer<typeof invitationsState>

/** Tills on other computers that sell by the cluster of this one. */
export const invitationsContract = {
  /** How it stands, now and whenever that changes. */
  state: reads('admin').output(eventIterator(invitationsState)),
  /** Opens an invitation for one till, in the place of one that is open. */
  invite: writes('admin')
    .input(z.strictObject({ address: z.ipv4().refine(address => address !== '0.0.0.0') }))
    .output(z.looseObject({}))
    .errors(refusing('ADDRESS_UNUSABLE', 'NOT_FOUND')),
  withdraw: writes('admin').input(z.strictObject({})).output(z.looseObject({})),
  /** The till gets a new certificate while it sells, and the one it has is refused from then on. */
  renew: writes('admin')
    .input(z.strictObject({ id: z.string().max(100) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
  /** Ends what the till is doing at once; it is not let in again. */
  revoke: writes('admin')
    .input(z.strictObject({ id: z.string().max(100) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
}
