import { createHash, X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { request } from 'node:https'
import { json } from 'node:stream/consumers'
import { connect } from 'node:tls'
import { Refusal } from '#shared/contract/refusals'
import { type Invitation, readCode } from '#shared/tills/invitation-code'
import type { ClusterAccess } from '../../../cluster/etcd/access/model'
import { type ArrivalRequest, arrivalAnswer } from '../../../cluster/etcd/gateway/arrival'
import { newKeys } from './keys'

const answersWithinMs = 5_000

/**
 * Contacts the computer identified by the code, and returns this till's credentials for that computer's cluster. The
 * private key is generated locally and is never sent.
 * @throws Refusal `INVITATION_UNUSABLE`
 */
export async function acceptInvitation(
  code: string,
  till: Pick<ArrivalRequest, 'folder' | 'folderId'>,
): Promise<ClusterAccess & { namespace: string }> {
  const read = readCode(code)
  if (!('invitation' in read)) throw new Refusal('INVITATION_UNUSABLE', { reason: 'mistyped' })
  const { invitation } = read
  try {
    const authority = await authorityAt(invitation)
    const { publicKey, key } = newKeys()
    const { secret } = invitation
    const { certificate, ...way } = await ask(invitation, authority, { ...till, secret, publicKey })
    const { endpoints, namespace, hosts } = way
    return { endpoints, namespace, hosts, credentials: { authority, certificate, key } }
  } catch (error) {
    if (error instanceof Refusal) throw error
    // The port is closed once an invitation has been used or has expired.
    const isOver = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED'
    throw new Refusal('INVITATION_UNUSABLE', { reason: isOver ? 'over' : 'silent' }, { cause: error })
  }
}

/** Fetches the inviter's CA certificate and checks it against the code's fingerprint, before any secret is sent. */
async function authorityAt({ address, port, fingerprint }: Invitation): Promise<string> {
  const socket = connect({ host: address, port, rejectUnauthorized: false })
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(answersWithinMs) })
    const { raw } = socket.getPeerCertificate(true).issuerCertificate
    if (!createHash('sha256').update(raw).digest('hex').startsWith(fingerprint))
      throw new Refusal('INVITATION_UNUSABLE', { reason: 'stranger' })
    return new X509Certificate(raw).toString()
  } finally {
    socket.on('error', () => {}).destroy()
  }
}

async function ask({ address, port }: Invitation, authority: string, said: ArrivalRequest) {
  const signal = AbortSignal.timeout(answersWithinMs)
  const asked = request({ host: address, port, method: 'POST', ca: authority, agent: false, signal })
  asked.end(JSON.stringify(said))
  const [response] = await once(asked, 'response')
  if (response.statusCode !== 200) throw new Refusal('INVITATION_UNUSABLE', { reason: 'over' })
  return arrivalAnswer.parse(await json(response))
}
