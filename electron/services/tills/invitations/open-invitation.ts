import { randomBytes, X509Certificate } from 'node:crypto'
import { Refusal } from '#shared/contract/refusals'
import { codeOf, invitationOpenMs } from '#shared/tills/invitation-code'
import { type ArrivalEnd, openArrival } from '../../../cluster/etcd/gateway/arrival'
import type { InvitedRecord } from '../../../cluster/etcd/gateway/invited-record'
import { type Clock, instantOf } from '../../../platform/clock'
import { whereabouts } from './own-addresses'
import type { NewTill } from './tills'
import type { Vouching } from './vouching'

/** An invitation that has not been accepted yet. */
export interface OpenInvitation {
  code: string
  address: string
  until: string
  close(): Promise<void>
}

/**
 * Listens on one of this computer's addresses for a single till, which must present the code.
 * @throws Refusal `ADDRESS_UNUSABLE`
 */
export async function openInvitation(options: {
  address: string
  record: InvitedRecord
  namespace: string
  /** The nodes' current ports at this address. */
  nodePorts(): readonly number[]
  /** Stores the till that joined. @throws if the invitation has since been withdrawn */
  letIn(till: NewTill): Promise<void>
  onEnd(how: ArrivalEnd): void
  vouch: Vouching
  clock: Clock
}): Promise<OpenInvitation> {
  const { address, record, namespace, nodePorts, letIn, onEnd, vouch, clock } = options
  const { authority, ports } = record
  const [port = 0] = ports
  const secret = randomBytes(4).toString('hex')
  const until = clock.now() + invitationOpenMs
  const close = await openArrival({
    address,
    port,
    certificate: await vouch.forComputer(record, address),
    secret,
    async admit({ publicKey, folder, folderId }) {
      // Timers do not run while the computer is asleep.
      if (clock.now() >= until) return undefined
      const certificate = await vouch.forTill(record, publicKey, folder)
      await letIn({ id: folderId, folder, address, certificate, since: instantOf(clock) })
      return {
        authority: authority.certificate,
        certificate,
        namespace,
        ...whereabouts(address, nodePorts()),
      }
    },
    onEnd,
  }).catch((error: unknown) => {
    throw new Refusal('ADDRESS_UNUSABLE', { address }, { cause: error })
  })
  const stopClock = clock.after(invitationOpenMs, () => onEnd('over'))
  const { fingerprint256 } = new X509Certificate(authority.certificate)
  const fingerprint = fingerprint256.replaceAll(':', '').slice(0, 20).toLowerCase()
  return {
    code: codeOf({ address, port, secret, fingerprint }),
    address,
    until: new Date(until).toISOString(),
    async close() {
      stopClock()
      await close()
    },
  }
}
