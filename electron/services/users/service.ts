import { Refusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import { usualRules } from '#shared/drawers/shift'
import { shopSeller } from '#shared/shop/seller'
import type { UserSummary } from '#shared/users/contract'
import type { Role } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import { ClusterFailure } from '../../cluster/etcd/model'
import { absent, put } from '../../cluster/etcd/txn'
import { keyspace, type User } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'
import { editRecord } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { editUser, whileAdmin, whileNoStaff } from './edit-user'
import { hashPassword, passwordFits } from './passwords'
import { createSessions, type UserSessions } from './sessions'
import { createSignInPauses } from './sign-in-pauses'
import { changeStaff } from './staff'

/** A retry with the same `operationId` creates no second user. */
export interface NewUser {
  operationId: string
  username: string
  name: string
  role: Role
  password: string
}

/** The users who are allowed to use this terminal, and their sessions. */
export interface UserService
  extends Pick<UserSessions, 'whoIs' | 'standing' | 'outlive' | 'signOut'>,
    Service<'session', 'setLanguage', SessionUser>,
    Service<'users', 'create' | 'change', SessionUser> {
  /** @throws Refusal `SIGN_IN_FAILED`, `SIGN_IN_PAUSED`, `ACCOUNT_DISABLED` */
  signIn(username: string, password: string): Promise<{ token: string; user: SessionUser }>
  /**
   * Opens a session for a user with this role. The caller must already have checked the password or PIN.
   * @throws Refusal `SIGN_IN_FAILED`
   */
  admit(username: string, role?: Role): Promise<{ token: string; user: SessionUser }>
  list(): UserSummary[]
  /** Checks the signed-in user's password again. @throws Refusal `PASSWORD_WRONG`, `SIGN_IN_PAUSED` */
  confirm(user: SessionUser, password: string): Promise<void>
  /**
   * Changes the user's own password. This session continues, but the user's other sessions end.
   * @throws Refusal `EDITED_MEANWHILE`, or any refusal from `confirm`
   */
  changePassword(
    token: string,
    user: SessionUser,
    step: { operationId: string; present: string; password: string },
  ): Promise<void>
  /** Creates the first admin in a cluster that has no staff yet. @throws Refusal `ALREADY_SET_UP` */
  setUp(user: Input<'session', 'setUp'>): Promise<{ token: string; user: SessionUser }>
}

export function createUsers(options: Uses<'connection' | 'replica' | 'auditLog' | 'clock'>): UserService {
  const { connection, replica, auditLog, clock } = options
  const sessions = createSessions(replica, async username => (await read(options, username))?.user)
  const pauses = createSignInPauses(clock)

  /** Returns the user if the password is right. Slows down guessing. @throws Refusal `SIGN_IN_PAUSED` */
  const recognised = async (username: string, password: string) => {
    pauses.check(username)
    const found = await read(options, username)
    if (await passwordFits(found?.user.passwordHash, password)) {
      pauses.succeeded(username)
      return found
    }
    pauses.failed(username)
    return undefined
  }

  const users: UserService = {
    whoIs: sessions.whoIs,
    standing: sessions.standing,
    outlive: sessions.outlive,
    signOut: sessions.signOut,

    async signIn(login, password) {
      const found = await recognised(usernameOf(replica.state, login), password)
      if (!found) throw new Refusal('SIGN_IN_FAILED', {})
      if (found.user.state !== 'active') throw new Refusal('ACCOUNT_DISABLED', {})
      return sessions.open(found.user, found.revision)
    },

    async admit(username, role = 'customer') {
      const found = await read(options, username)
      if (found?.user.role !== role || found.user.state !== 'active') throw new Refusal('SIGN_IN_FAILED', {})
      return sessions.open(found.user, found.revision)
    },

    list: () => [...replica.state.staff.values()].sort((a, b) => a.name.localeCompare(b.name)),

    async create(by, user) {
      const key = keyspace.user.key(user.username)
      const value = await stored(user)
      const { username, name, role, state } = value
      const edit = { kind: keyspace.user, key, by, what: username, operationId: user.operationId }
      await editRecord(options, edit, async taken => {
        const compare = [await whileAdmin(connection, by)]
        if (taken || username === shopSeller) throw new Refusal('USERNAME_TAKEN', { username })
        return { value, compare, action: 'user-created', detail: { role } }
      })
      return { username, name, role, state }
    },

    change: (by, change) => changeStaff(options, by, change),

    async setLanguage(by, { language }) {
      await editUser(options, {
        username: by.username,
        by,
        change: user => ({ value: { ...user, language }, action: 'language-chosen', detail: { language } }),
      })
    },

    async confirm({ username }, password) {
      if (!(await recognised(username, password))) throw new Refusal('PASSWORD_WRONG', {})
    },

    async changePassword(token, { username }, { operationId, present, password }) {
      // A retry after a lost response: the password has already changed.
      if (await auditLog.wasAdministered(operationId)) return
      const found = await recognised(username, present)
      if (!found) throw new Refusal('PASSWORD_WRONG', {})
      const passwordHash = await hashPassword(password)
      sessions.outlive(token, passwordHash)
      await editUser(options, {
        operationId,
        username,
        by: { username },
        change(user) {
          if (user.passwordHash !== found.user.passwordHash)
            throw new Refusal('EDITED_MEANWHILE', { what: user.name })
          return { value: { ...user, passwordHash }, action: 'password-changed', detail: {} }
        },
      })
    },

    async setUp({ needsShifts, ...user }) {
      const { drawers } = keyspace.config
      const rules = put(drawers.key(), drawers.encode({ ...usualRules, isRequired: true }))
      const key = keyspace.user.key(user.username)
      const value = await stored({ ...user, role: 'admin' })
      const { username, role } = value
      const { succeeded, repeated, revision } = await auditLog.administer({
        operationId: user.operationId,
        compare: [absent(key), await whileNoStaff(connection)],
        success: [put(key, keyspace.user.encode(value)), ...(needsShifts ? [rules] : [])],
        entry: { actor: username, action: 'first-admin', subject: key, detail: { role } },
      })
      if (!succeeded) throw new Refusal('ALREADY_SET_UP', {})
      // A repeated `operationId` does not prove who is asking, so check the password.
      return repeated ? users.signIn(username, user.password) : sessions.open(value, revision)
    },
  }
  return users
}

/** A promoter's username is a generated id, so they sign in with their email address. */
function usernameOf({ staff, organisers: promoters }: ReplicaState, login: string): string {
  const address = login.trim().toLowerCase()
  const promoter = [...promoters.values()].find(({ email }) => email?.toLowerCase() === address)
  return promoter && !staff.has(login) ? promoter.username : login
}

async function read({ connection }: Uses<'connection' | 'replica' | 'auditLog' | 'clock'>, username: string) {
  const key = keyspace.user.key(username)
  const kv = await connection.get(key).catch((error: unknown) => {
    if (!(error instanceof ClusterFailure) || error.kind !== 'unavailable') throw error
    // An admin must be able to sign in to repair a broken cluster. Nothing can be written while the cluster is broken.
    return connection.getOld(key)
  })
  return kv && { user: keyspace.user.read(kv), revision: kv.modRevision }
}

async function stored({ username, name, role, password }: Omit<NewUser, 'operationId'>): Promise<User> {
  return {
    username,
    name,
    role,
    state: 'active',
    passwordHash: await hashPassword(password),
  }
}
