import { Refusal } from '#shared/contract/refusals'
import type { SessionUser } from '#shared/users/session-contract'
import type { StoredTerminal } from '../../../data/keyspace'
import { type Clock, instantOf } from '../../../platform/clock'
import type { PersistedValue } from '../../../terminal/kept'
import { editTill } from '../../../terminal/till-record'
import type { TerminalParts } from '../../../terminal/uses'
import { createSigner, newPrivateKey, type Signer } from '../../codes'

/** The key that this terminal's tickets are signed with. */
export interface TerminalKey {
  /** @throws Refusal `TICKET_KEY_REVOKED` */
  signer(): Signer
  /**
   * Adds the public key to the terminal's permanent record, if it is missing. The door relies on that list.
   * @throws ClusterFailure
   */
  list(): Promise<void>
  /**
   * Generates a new key at the request of an admin who is signed in at this terminal. A stolen computer never gets a new
   * key automatically, even if it is restarted or its key file is deleted.
   * @throws Refusal `EDITED_MEANWHILE`
   */
  renew(by: Pick<SessionUser, 'username'>, step: { operationId: string }): Promise<void>
}

interface TerminalKeyOptions extends TerminalParts {
  /** The private key, which never leaves this terminal. */
  ticketKey: PersistedValue<string>
}

/**
 * Opens this terminal's key, generating a key pair on first start. The public key is appended to the list in the
 * terminal's permanent record. Earlier keys stay on the list, so tickets signed with them remain valid at the door.
 */
export async function openTerminalKey(options: TerminalKeyOptions): Promise<TerminalKey> {
  const { replica, terminalId, clock, ticketKey } = options
  let signer = await ownSigner(options)

  return {
    signer() {
      if (isRevoked(replica.state.terminals.get(terminalId), signer.publicKey))
        throw new Refusal('TICKET_KEY_REVOKED', {})
      return signer
    },
    // A key that replaces a revoked key is not listed automatically.
    async list() {
      await editTill(options, { username: terminalId }, { terminalId }, till =>
        isListed(till, signer.publicKey) || isRevoked(till, signer.publicKey)
          ? { value: till }
          : { value: withKey(till, signer, clock), unrecorded: true },
      )
    },
    async renew(by, { operationId }) {
      const privateKey = newPrivateKey()
      const next = createSigner(terminalId, privateKey, clock)
      await editTill(options, by, { operationId, terminalId }, till => ({
        value: withKey(till, next, clock),
        action: 'ticket-key-drawn',
        detail: { publicKey: next.publicKey },
        async onWritten(revision) {
          signer = next
          await ticketKey.write(privateKey)
          await replica.reached(revision)
        },
      }))
    },
  }
}

const isListed = ({ ticketKeys = [] }: StoredTerminal, publicKey: string) =>
  ticketKeys.some(each => each.publicKey === publicKey)

/** Whether the key is revoked, or is unlisted while the last listed key is revoked. */
function isRevoked(terminal: StoredTerminal | undefined, publicKey: string): boolean {
  const listed = terminal?.ticketKeys ?? []
  const own = listed.find(each => each.publicKey === publicKey) ?? listed.at(-1)
  return own?.revokedAt !== undefined
}

const withKey = (terminal: StoredTerminal, { publicKey }: Signer, clock: Clock): StoredTerminal => ({
  ...terminal,
  ticketKeys: [...(terminal.ticketKeys ?? []), { publicKey, since: instantOf(clock) }],
})

async function ownSigner({ terminalId, ticketKey, clock, log }: TerminalKeyOptions): Promise<Signer> {
  try {
    const kept = await ticketKey.read()
    if (kept) return createSigner(terminalId, kept, clock)
  } catch (error) {
    // Tickets signed with the old key stay valid: its public key stays in the list.
    log.warn(
      { 'event.action': 'ticket-key-unreadable', err: error },
      'could not read the ticket key; creating a new one',
    )
  }
  const drawn = newPrivateKey()
  await ticketKey.write(drawn)
  return createSigner(terminalId, drawn, clock)
}
