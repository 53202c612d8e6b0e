import type { KeyPair } from '../../../cluster/etcd/certificates'
import type { InvitedRecord, InvitedTill } from '../../../cluster/etcd/gateway/invited-record'
import type { Clock } from '../../../platform/clock'

const dayMs = 86_400_000
/** The CA and this computer's certificate are valid for longer than the computer will last. */
const lifelongMs = 20 * 365 * dayMs
/** Certificates are renewed monthly, so a till can stay off for eleven months: longer than any summer break. */
const tillValidMs = 365 * dayMs
const renewedAfterMs = 30 * dayMs
/** If the start depended on the clock, a fast clock here or a slow one elsewhere would lock the tills out. */
const from = new Date(0)

/** Loaded on demand: its library is large, and most starts issue no certificate. */
const certificates = () => import('../../../cluster/etcd/certificates')

export type Vouching = ReturnType<typeof vouching>

/** Issues all certificates for invitations, and sets their lifetimes. */
export function vouching(clock: Clock) {
  const validFor = (ms: number) => ({ from, until: new Date(clock.now() + ms) })
  return {
    newAuthority: async (): Promise<KeyPair> =>
      (await certificates()).makeAuthority('TickETCD Box Office', validFor(lifelongMs)),

    /** This computer's certificate for one of its addresses, followed by the authority's. */
    async forComputer({ authority }: InvitedRecord, address: string): Promise<KeyPair> {
      const { makeNodeCertificate } = await certificates()
      const { certificate, key } = await makeNodeCertificate(authority, [address], validFor(lifelongMs))
      return { certificate: certificate + authority.certificate, key }
    },

    /** @param folder the computer and data folder, as reported by the till */
    async forTill({ authority }: InvitedRecord, publicKey: string, folder: string): Promise<string> {
      const [computer = ''] = folder.split(':')
      const { certifyTill } = await certificates()
      return certifyTill(authority, publicKey, computer.slice(0, 64), validFor(tillValidMs))
    },

    /** Whether a till that presents this certificate needs a new one. */
    isDue: ({ isToRenew, fingerprints, until }: InvitedTill, shown: string): boolean =>
      isToRenew === true ||
      fingerprints.at(-1) !== shown ||
      Date.parse(until) - clock.now() < tillValidMs - renewedAfterMs,
  }
}
