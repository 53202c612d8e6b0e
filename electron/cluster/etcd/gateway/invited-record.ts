import { z } from 'zod'

const keyPair = z.object({ certificate: z.string(), key: z.string() })

/** An admitted till on another computer. */
const invitedTill = z.object({
  /** The permanent id of the till's data folder. */
  id: z.string(),
  /** The computer and data folder, as reported by the till. */
  folder: z.string(),
  /** The address at which the till last reached this computer. */
  address: z.string(),
  /** The SHA-256 of each of the till's certificates, newest last. Older ones are accepted until the till uses the newest. */
  fingerprints: z.array(z.string()),
  /** When the newest certificate expires. */
  until: z.iso.datetime(),
  /** An admin has asked to renew the certificate now. */
  isToRenew: z.boolean().optional(),
  since: z.iso.datetime(),
})
export type InvitedTill = z.infer<typeof invitedTill>

/** The record of invited tills, stored on the computer that runs the nodes. */
export const invitedRecord = z.object({
  /** The authority that signs the certificates for this computer and the invited tills. */
  authority: keyPair,
  /** The ports to listen on. The first is only for accepting an invitation. */
  ports: z.array(z.number().int()).min(2),
  tills: z.array(invitedTill),
})
export type InvitedRecord = z.infer<typeof invitedRecord>
