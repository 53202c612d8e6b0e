import { once } from 'node:events'
import { request } from 'node:https'
import { json } from 'node:stream/consumers'
import { z } from 'zod'
import type { ClusterAccess } from '../access/model'

/** The poll that an admitted till sends to the computer that invited it. */
export const inviterQuestion = z.strictObject({
  /** The till's next public key, in PEM format, for the inviter to certify. The private key never leaves the till. */
  publicKey: z.string().max(2_000).optional(),
  /** Long poll: respond when the till has something to do, or after `keptBackMs`. */
  wait: z.boolean().optional(),
  /** The till wants to join a shared venue as one of its computers. */
  wantsCode: z.boolean().optional(),
  /** The venue was restored on the requesting till. The inviter must stop selling and join with this code. */
  goesOnWith: z.string().max(200).optional(),
})
export type InviterQuestion = z.infer<typeof inviterQuestion>

/** Where the inviting computer can be reached. */
export const whereabouts = z.looseObject({
  /** The endpoints of the computer's nodes, at the address that the till connected to. */
  endpoints: z.array(z.string()).min(1),
  /** The computer's other addresses and its host names. */
  hosts: z.array(z.string()),
})
export type InviterLocation = z.infer<typeof whereabouts>

const inviterAnswer = whereabouts.extend({
  /** The till must send a new key. */
  isDue: z.boolean(),
  /** The certificate for the public key in the request. */
  certificate: z.string().optional(),
  /**
   * Whether the venue's computers form the cluster. Releases up to 0.10.0 omit this field, and reject the two requests
   * that involve codes.
   */
  isShared: z.boolean().optional(),
  code: z.string().optional(),
})
export type InviterAnswer = z.infer<typeof inviterAnswer>

export const inviterPath = '/till'
/** How long a poll may be held open. A till that gets no answer in time tries the computer's other addresses. */
export const keptBackMs = 3_000
const answersWithinMs = 2_000

/**
 * Tries the current address and, if that fails, all other addresses concurrently. The computer is identified by its
 * certificate authority.
 * @returns undefined if this till is no longer admitted
 * @throws if the computer cannot be found
 */
export async function askInviter(
  access: ClusterAccess,
  question: InviterQuestion,
  signal: AbortSignal,
): Promise<InviterAnswer | undefined> {
  const { hostname, port } = new URL(access.endpoints[0] ?? '')
  try {
    return await ask({ host: hostname, port }, access, question, signal)
  } catch {
    signal.throwIfAborted()
    const others = (access.hosts ?? []).filter(host => host !== hostname)
    // Do not long-poll, because the till needs the new address immediately.
    return Promise.any(others.map(host => ask({ host, port }, access, { ...question, wait: false }, signal)))
  }
}

async function ask(
  at: { host: string; port: string },
  { credentials: { authority, certificate, key } = {} }: ClusterAccess,
  question: InviterQuestion,
  signal: AbortSignal,
): Promise<InviterAnswer | undefined> {
  const asked = request({
    ...at,
    path: inviterPath,
    method: 'POST',
    agent: false,
    signal,
    ca: authority,
    cert: certificate,
    key,
    minVersion: 'TLSv1.3',
    // Skip the host name check, because the authority certifies only one server, whose name may change.
    checkServerIdentity: () => undefined,
    timeout: answersWithinMs + (question.wait || question.goesOnWith ? keptBackMs : 0),
  })
  asked.once('timeout', () => asked.destroy(new Error(`${at.host} does not answer`)))
  asked.end(JSON.stringify(question))
  const [response] = await once(asked, 'response')
  if (response.statusCode === 403) return undefined
  return inviterAnswer.parse(await json(response))
}
