import { createPrivateKey, type KeyObject } from 'node:crypto'
import { Refusal } from '#shared/contract/refusals'
import { mayCall, type Role } from '#shared/users/roles'
import { keptIn } from '../../../cluster/data-folder'
import { keyspace, passwordMark, type StoredTerminal } from '../../../data/keyspace'
import type { ReplicaState } from '../../../data/replica'
import type { Terminal } from '../../../terminal/capability'
import { publicHalfOf, signatureOf, type UserSignature } from '../../../terminal/discovery/messages'
import { editTill } from '../../../terminal/till-record'
import { newPrivateKey } from '../../codes'
import { createPasswordKeeper, passwordFits, signingKeyOf } from '../../users'

export interface Credentials {
  username: string
  password: string
}

type Vouch = NonNullable<StoredTerminal['vouches']>[number]

/** A statement carries only the latest vouches, to keep its packet small. */
const vouchesSent = 6

/** The usernames of the active users who have at least this role, by the public key of their current password. */
export function userKeysIn(
  { terminals, staff, passwords }: Pick<ReplicaState, 'terminals' | 'staff' | 'passwords'>,
  needs: Exclude<Role, 'customer'>,
): Map<string, string> {
  const counts = ({ username, mark }: Vouch) => {
    const user = staff.get(username)
    return user?.state === 'active' && mayCall(needs, user.role) && passwords.get(username) === mark
  }
  const vouches = [...terminals.values()].flatMap(till => till.vouches ?? []).filter(counts)
  return new Map(vouches.map(({ userKey, username }) => [userKey, username]))
}

const withVouch = (vouches: readonly Vouch[] = [], vouch: Vouch): Vouch[] => [
  ...vouches.filter(({ username }) => username !== vouch.username),
  vouch,
]

/** This till's own key, and the users' signatures that make another cluster trust it. */
export function openKeys(terminal: Terminal) {
  const { connection, replica, terminalId, ownDir, clock } = terminal
  const { ticketKey } = keptIn(ownDir)
  const passwords = createPasswordKeeper(clock)
  /** The vouch of the admin who chose here. It is not stored, because a till that is held writes nothing. */
  let ofChooser: Vouch | undefined

  /** Read each time, because an admin can replace the key. */
  const tillKey = async () =>
    createPrivateKey({
      key: Buffer.from((await ticketKey.read()) ?? '', 'base64'),
      format: 'der',
      type: 'pkcs8',
    })

  async function readStaff(username: string) {
    const kv = replica.state.staff.has(username) && (await connection.get(keyspace.user.key(username)))
    const user = kv ? keyspace.user.read(kv) : undefined
    return user?.state === 'active' ? user : undefined
  }

  async function vouchBy({ username, password }: Credentials, passwordHash: string) {
    const key = await signingKeyOf(password, passwordHash)
    const signature = signatureOf('vouch', publicHalfOf(await tillKey()), key)
    return {
      key,
      vouch: { username, mark: passwordMark(passwordHash), userKey: publicHalfOf(key), signature },
    }
  }

  return {
    tillKey,
    /** A new till needs its key before it has printed anything. Printing replaces a key that is unreadable. */
    async ensureTillKey(): Promise<void> {
      if ((await ticketKey.read().catch(() => null)) === undefined) await ticketKey.write(newPrivateKey())
    },

    vouches(): UserSignature[] {
      const stored = replica.state.terminals.get(terminalId)?.vouches ?? []
      const all = ofChooser ? withVouch(stored, ofChooser) : stored
      return all.slice(-vouchesSent).map(({ userKey, signature }) => ({ userKey, signature }))
    },

    /** Stores the vouch of a user whose password has just been checked. */
    async vouch(credentials: Credentials): Promise<void> {
      const { passwordHash } = (await readStaff(credentials.username)) ?? {}
      // The password may have been changed since, and the old one must never pass for the new.
      if (!passwordHash || !(await passwordFits(passwordHash, credentials.password))) return
      const { vouch } = await vouchBy(credentials, passwordHash)
      await editTill(terminal, credentials, { terminalId }, till =>
        till.vouches?.some(({ signature }) => signature === vouch.signature)
          ? { value: till }
          : { value: { ...till, vouches: withVouch(till.vouches, vouch) }, unrecorded: true },
      )
    },

    /** Checks an admin's password and vouches for this till. @throws Refusal `SIGN_IN_FAILED`, `SIGN_IN_PAUSED`, `FORBIDDEN` */
    async adminKey(credentials: Credentials): Promise<KeyObject> {
      const { username, password } = credentials
      const { passwordHash, role } = (await readStaff(username)) ?? {}
      if (!(await passwords.fits(username, passwordHash, password)) || !passwordHash)
        throw new Refusal('SIGN_IN_FAILED', {})
      if (!mayCall('admin', role)) throw new Refusal('FORBIDDEN', { needs: 'admin' })
      const { key, vouch } = await vouchBy(credentials, passwordHash)
      ofChooser = vouch
      return key
    },
  }
}
