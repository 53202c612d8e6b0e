import { randomBytes } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { SessionEnd, SessionStatus, SessionUser } from '#shared/users/session-contract'
import { passwordMark, presenterIn, type User } from '../../data/keyspace'
import { type ObservableState, type Replica, toldState } from '../../data/replica'

/** Who is signed in at this terminal. A session has its user's current role, and ends when the user loses access. */
export interface UserSessions {
  /** @param revision the cluster revision at which `user` was read */
  open(user: User, revision: number): { token: string; user: SessionUser }
  whoIs(token: string): SessionUser | undefined
  /** The session's state, until it ends; undefined if there is no such session. */
  standing(token: string): ObservableState<SessionStatus> | undefined
  /** Lets this session continue when its user's password changes to this hash. */
  outlive(token: string, passwordHash: string): void
  signOut(token: string): void
}

interface UserSession {
  /** The replica's data about the user is ignored until the replica reaches this revision. */
  since: number
  /** Fingerprints of the passwords for which the session is valid. */
  passwords: Set<string>
  told: ReturnType<typeof toldState<SessionStatus>>
}

/** @param read reads a user's current record from the cluster */
export function createSessions(
  replica: Replica,
  read: (username: string) => Promise<User | undefined>,
): UserSessions {
  const sessions = new Map<string, UserSession>()

  const end = (token: string, why: SessionEnd) => {
    sessions.get(token)?.told.set({ is: 'over', why })
    sessions.delete(token)
  }

  /** The replica does not contain customers. If the cluster is unreachable, the check is retried on the next change. */
  const lookAtCustomer = (token: string, username: string, passwords: UserSession['passwords']) =>
    void read(username).then(
      now => {
        if (now?.state !== 'active' || now.mergedInto !== undefined) end(token, 'disabled')
        else if (!passwords.has(passwordMark(now.passwordHash))) end(token, 'password-changed')
      },
      () => {},
    )

  const lookAt = (token: string, { since, passwords, told }: UserSession) => {
    const before = told.state()
    if (before.is === 'over' || replica.state.revision < since) return
    const { username, role, presenter } = before.user
    const promoter = replica.state.organisers.get(username)
    const now = replica.state.staff.get(username) ?? promoter
    if (!now && role === 'customer' && presenter === undefined)
      return lookAtCustomer(token, username, passwords)
    if (now?.state !== 'active') return end(token, 'disabled')
    if (!passwords.has(replica.state.passwords.get(username) ?? '')) return end(token, 'password-changed')
    const user = {
      username,
      name: now.name,
      role: now.role,
      language: now.language,
      ...(promoter && { presenter: promoter.presenter }),
    }
    if (!isDeepStrictEqual(user, before.user)) told.set({ is: 'open', user })
  }

  replica.onChange(({ welcome, anew }) => {
    if (welcome || anew) for (const [token, session] of sessions) lookAt(token, session)
  })

  const standing = (token: string) => sessions.get(token)?.told
  return {
    open(stored, revision) {
      const { username, name, role, language, passwordHash } = stored
      const presenter = presenterIn(stored)
      const token = randomBytes(24).toString('base64url')
      const user = { username, name, role, language, ...(presenter && { presenter }) }
      const session: UserSession = {
        since: revision,
        passwords: new Set([passwordMark(passwordHash)]),
        told: toldState<SessionStatus>({ is: 'open', user }),
      }
      sessions.set(token, session)
      lookAt(token, session)
      return { token, user }
    },
    whoIs(token) {
      const state = standing(token)?.state()
      return state?.is === 'open' ? state.user : undefined
    },
    standing,
    outlive: (token, passwordHash) => void sessions.get(token)?.passwords.add(passwordMark(passwordHash)),
    signOut: token => end(token, 'signed-out'),
  }
}
