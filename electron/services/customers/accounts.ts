import { withPlainDomain } from '#shared/base/mail-address'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { NewCustomer } from '#shared/customers/contract'
import type { Profile } from '#shared/customers/profile'
import type { BuyerName } from '#shared/orders/find-orders'
import { shopSeller } from '#shared/shop/seller'
import { absent, put, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type User } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { addressKey, ownerOf, registrantOf, requireFree, unconfirmedKey } from './addresses'
import type { CustomerDependencies } from './options'
import {
  buyerOf,
  changed,
  entryAbout,
  livingPerson,
  type PersonRecord,
  profileOf,
  recordOf,
  writeRecords,
} from './records'

/** Customer account creation and sign-in. */
export interface CustomerAccounts extends Service<'customers', 'create'> {
  /**
   * Returns the username of the customer with this email address, leaving their record unchanged. If there is no such
   * customer, creates one named `guest.username`. Never matches an account that has not confirmed the address.
   */
  forGuest(by: Actor, guest: NewCustomer & { email: string }): Promise<string>
  /**
   * Creates a customer who can sign in. Retrying with the same `username` does not create a duplicate.
   * @throws Refusal `EMAIL_TAKEN`, which does not reveal who owns the address; `USERNAME_TAKEN`
   */
  register(
    by: Actor,
    customer: NewCustomer & { email: string; password: string; presenter?: string; isUnconfirmed?: boolean },
  ): Promise<Profile>
  /**
   * @param login an email address, or a username
   * @throws Refusal `SIGN_IN_FAILED`, `SIGN_IN_PAUSED`, `ACCOUNT_DISABLED`, `ACCOUNT_MERGED`
   */
  checkPassword(login: string, password: string): Promise<Profile>
  /** Checks the password and opens a session. The session is withheld if the password was changed in the meantime. */
  signIn<Session>(
    login: string,
    password: string,
    open: (profile: Profile) => Promise<Session>,
  ): Promise<Session>
  /**
   * Replaces a customer's password, or removes it if `undefined`. The caller must have checked that `by` is authorised.
   * @param beforeWrite receives both hashes, and may refuse the change
   * @throws Refusal `NOT_FOUND`, `EDITED_MEANWHILE`
   */
  setPassword(
    by: Actor,
    request: { username: string; password: string | undefined },
    beforeWrite?: (before: string | undefined, after: string | undefined) => void,
  ): Promise<void>
}

export function createAccounts(parts: CustomerDependencies): CustomerAccounts {
  const { connection, auditLog, clock, passwords } = parts

  async function create(by: Actor, customer: NewCustomer, more: Partial<User> = {}): Promise<BuyerName> {
    const { username, email } = customer
    if (username === shopSeller) throw new Refusal('USERNAME_TAKEN', { username })
    const key = keyspace.user.key(username)
    const user: User = {
      ...customer,
      ...more,
      role: 'customer',
      state: 'active',
      createdAt: instantOf(clock),
    }
    await requireFree(parts, email, username)
    const kind = user.unconfirmed ? keyspace.unconfirmed : keyspace.email
    const address = email === undefined ? [] : [user.unconfirmed ? unconfirmedKey(email) : addressKey(email)]
    const { succeeded, repeated } = await auditLog.administer({
      operationId: username,
      compare: [key, ...address].map(absent),
      success: [
        put(key, keyspace.user.encode(user)),
        ...address.map(one => put(one, kind.encode({ username }))),
      ],
      entry: { actor: by.username, action: 'customer-created', subject: key, detail: {} },
    })
    if (repeated) return buyerOf((await recordOf(connection, username))?.user ?? user)
    if (succeeded) return buyerOf(user)
    await requireFree(parts, email, username)
    if (user.unconfirmed) await requireUnregistered(user.unconfirmed.email, username)
    throw new Refusal('USERNAME_TAKEN', { username })
  }

  async function requireUnregistered(email: string, username: string) {
    const registrant = await registrantOf(connection, email)
    if (registrant && registrant.user.username !== username) throw new Refusal('EMAIL_TAKEN', { email })
  }

  async function accountAt(email: string) {
    const username = await ownerOf(parts, email)
    const owner = username ? await recordOf(connection, username) : undefined
    return owner?.user.passwordHash ? owner : registrantOf(connection, email)
  }

  async function signIn<Session>(
    typed: string,
    password: string,
    open: (profile: Profile) => Promise<Session>,
  ) {
    const login = withPlainDomain(typed.trim())
    const account = login
      ? await (login.includes('@') ? accountAt(login) : recordOf(connection, login))
      : undefined
    const fits = await passwords.fits(login.toLowerCase(), account?.user.passwordHash, password)
    if (!account || !fits) throw new Refusal('SIGN_IN_FAILED', {})
    // Anyone can register under a customer's name, so a merged duplicate's password must not give access to the
    // customer's account.
    if (account.user.mergedInto !== undefined) throw new Refusal('ACCOUNT_MERGED', {})
    if (account.user.state !== 'active') throw new Refusal('ACCOUNT_DISABLED', {})
    const { username, passwordHash } = account.user
    if (passwords.isQuickHash(passwordHash)) await hashAgain(account, password)
    const session = await open(profileOf(account.user))
    const now = (await recordOf(connection, username))?.user.passwordHash
    if (now === passwordHash || (await passwords.fits(login.toLowerCase(), now, password))) return session
    throw new Refusal('SIGN_IN_FAILED', {})
  }

  /** If the record has changed in the meantime, the next sign-in retries. */
  async function hashAgain(account: PersonRecord, password: string): Promise<void> {
    const success = [changed(account, { passwordHash: await passwords.hash(password) })]
    await connection.txn({ compare: [unchanged(account.kv.key, account.kv.modRevision)], success })
  }

  return {
    create: (by, customer) => create(by, customer),
    signIn,
    checkPassword: (login, password) => signIn(login, password, async profile => profile),

    async forGuest(by, guest) {
      try {
        return (await create(by, guest)).username
      } catch (error) {
        if (!isRefusal(error, 'EMAIL_TAKEN')) throw error
        // A staff member can also be a buyer.
        const owner = error.data.usedBy?.username ?? (await ownerOf(parts, guest.email))
        if (owner === undefined) throw error
        return owner
      }
    },

    async register(by, { password, presenter, isUnconfirmed, ...customer }) {
      const { username, email } = customer
      const passwordHash = await passwords.hash(password)
      await requireUnregistered(email, username)
      const waiting = isUnconfirmed && { email: undefined, unconfirmed: { email, by: by.username } }
      await create(by, customer, { passwordHash, presenter, ...waiting }).catch((error: unknown) => {
        throw isRefusal(error, 'EMAIL_TAKEN') ? new Refusal('EMAIL_TAKEN', { email }) : error
      })
      const { user } = await livingPerson(connection, username)
      // An existing username does not prove that this is a retry by the same person.
      if (user.passwordHash === passwordHash || (await passwords.fits(username, user.passwordHash, password)))
        return profileOf(user)
      throw new Refusal('USERNAME_TAKEN', { username })
    },

    async setPassword(by, { username, password }, beforeWrite) {
      const passwordHash = password === undefined ? undefined : await passwords.hash(password)
      await writeRecords(parts, async () => {
        const person = await livingPerson(connection, username)
        if (person.user.passwordHash === passwordHash) return undefined
        beforeWrite?.(person.user.passwordHash, passwordHash)
        return {
          read: [person],
          success: [changed(person, { passwordHash })],
          entry: entryAbout(person.user.username, by, { action: 'password-changed', detail: {} }),
        }
      })
    },
  }
}
