import { z } from 'zod'

const keyPair = z.object({ certificate: z.string(), key: z.string() })

/** A till on another computer that was let in. */
const invitedTill = z.object({
  /** The permanent id of the till's data folder. */
  id: z.string(),
  /** Computer and data folder, as the till names them. */
  folder: z.string(),
  /** The address at which the till last reached this computer. */
  address: z.string(),
  /** SHA-256 of the till's certificates, newest last. Older ones are accepted until the till uses the newest. */
  fingerprints: z.array(z.string()),
  /** When the newest certificate expires. */
  until: z.iso.datetime(),
  /** An admin has asked to renew the certificate now. */
  isToRenew: z.boolean().optional(),
  since: z.iso.datetime(),
})
export type InvitedTill = z.infer<typeof invitedTill>

/** What the computer that runs the nodes stores about its invited tills. */
export const invitedRecord = z.object({
  /** Signs the certificates of this computer and of the invited tills. */
  authority: keyPair,
  /** The ports to listen on. The first is only for accepting an invitation. */
  ports: z.array(z.number().int()).min(2),
  tills: z.array(invitedTill),
})
export type InvitedRecord = z.infer<typeof invitedRecord>
