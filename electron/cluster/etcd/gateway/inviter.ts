import { once } from 'node:events'
import { request } from 'node:https'
import { json } from 'node:stream/consumers'
import { z } from 'zod'
import type { ClusterAccess } from '../access/model'

/** The poll that an admitted till sends to the computer that invited it. */
export const inviterQuestion = z.strictObject({
  /** The till's next public key, PEM, to be certified. The private key never leaves the till. */
  publicKey: z.string().max(2_000).optional(),
  /** Long poll: answer when the till has something to do, or after `keptBackMs`. */
  wait: z.boolean().optional(),
  /** The till wants to become one of the computers of a shared venue. */
  wantsCode: z.boolean().optional(),
  /** The venue was restored at the till that asks. The inviter must stop selling, and join with this code. */
  goesOnWith: z.string().max(200).optional(),
})
export type InviterQuestion = z.infer<typeof inviterQuestion>

/** Where the inviting computer can be reached. */
export const whereabouts = z.looseObject({
  /** Its nodes, at the address that the till connected to. */
  endpoints: z.array(z.string()).min(1),
  /** Its other addresses, and its names. */
  hosts: z.array(z.string()),
})
export type InviterLocation = z.infer<typeof whereabouts>

const inviterAnswer = whereabouts.extend({
  /** The till must send a new key. */
  isDue: z.boolean(),
  /** The certificate for the key in the question. */
  certificate: z.string().optional(),
  /** Whether the venue's computers are the cluster. Absent up to 0.10.0, which refuses the two questions with codes. */
  isShared: z.boolean().optional(),
  code: z.string().optional(),
})
export type InviterAnswer = z.infer<typeof inviterAnswer>

export const inviterPath = '/till'
/** How long a poll may be held open. A till that gets no answer in time tries the computer's other addresses. */
export const keptBackMs = 3_000
const answersWithinMs = 2_000

/**
 * Asks at the current address and, if that fails, at all other addresses at once. The computer is recognised by its
 * certificate authority.
 * @returns undefined where this till is not let in any more
 * @throws when that computer is not found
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
    // Do not wait: the till needs the new address at once.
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
    // No name check: the authority certifies only one server, whose name may change.
    checkServerIdentity: () => undefined,
    timeout: answersWithinMs + (question.wait || question.goesOnWith ? keptBackMs : 0),
  })
  asked.once('timeout', () => asked.destroy(new Error(`${at.host} does not answer`)))
  asked.end(JSON.stringify(question))
  const [response] = await once(asked, 'response')
  if (response.statusCode === 403) return undefined
  return inviterAnswer.parse(await json(response))
}
