import type { SessionUser } from '#shared/contract/session'
import { mayCall } from '#shared/domain/roles'
import { Refusal } from '#shared/errors/refusals'
import type { Connection } from '../../cluster/model'
import { keyspace, type User } from '../../keyspace'
import type { Actor, Book } from '../book'
import { type Change, editRecord, found } from '../edit-record'
import { editUser } from './edit-user'
import { hashPassword, passwordFits } from './passwords'

/** This many wrong tries in a row, at any terminals, lock a PIN until a new one is set. */
export const wrongPinsAtMost = 5

/** The short numbers with which supervisors say yes at somebody else's till. */
export interface Pins {
  /** Sets and unlocks a PIN: the user's own or, for an admin, that of anybody who may give approvals. */
  set(
    by: SessionUser,
    input: { operationId?: string | undefined; username: string; pin: string },
  ): Promise<void>
  /**
   * Returns the PIN's owner if the PIN is right. `asking` is the user at the till.
   * @throws Refusal `PIN_WRONG`, `PIN_LOCKED`, `PIN_NOT_SET`, or `FORBIDDEN` for somebody who may not give approvals
   */
  check(asking: Actor, username: string, pin: string): Promise<{ username: string; name: string }>
}

export function createPins(options: { connection: Connection; book: Book }): Pins {
  const editApprover = (by: Actor, username: string, change: (user: User) => Change<User>) =>
    editRecord(
      options,
      { kind: keyspace.user, key: keyspace.user.key(username), by, what: username },
      stored => {
        const user = found(stored, 'user', username)
        mustApprove(user)
        return change(user)
      },
    )

  /** Counts a try before checking the PIN, so that at most five concurrent guesses from any tills are checked. */
  const counted = (user: User): Change<User> => {
    if (!user.pinHash) throw new Refusal('PIN_NOT_SET', { name: user.name })
    const wrong = user.wrongPins ?? 0
    if (wrong >= wrongPinsAtMost) throw new Refusal('PIN_LOCKED', { name: user.name })
    const value = { ...user, wrongPins: wrong + 1 }
    // The try that may lock the PIN is audited, whether or not it succeeds.
    return value.wrongPins === wrongPinsAtMost
      ? { value, action: 'pin-last-try', detail: { wrong } }
      : { value, unrecorded: true }
  }

  return {
    async set(by, { operationId, username, pin }) {
      const isOwn = by.username === username
      if (!isOwn && !mayCall('admin', by.role)) throw new Refusal('FORBIDDEN', { needs: 'admin' })
      const pinHash = await hashPassword(pin)
      await editUser(options, {
        operationId,
        username,
        by,
        asAdmin: !isOwn,
        change(user) {
          mustApprove(user)
          return {
            value: { ...user, pinHash, wrongPins: undefined },
            action: 'pin-set',
            detail: {},
          }
        },
      })
    },

    async check(asking, username, pin) {
      const user = await editApprover(asking, username, counted)
      if (!(await passwordFits(user.pinHash, pin))) {
        const left = wrongPinsAtMost - (user.wrongPins ?? 0)
        throw left > 0 ? new Refusal('PIN_WRONG', { left }) : new Refusal('PIN_LOCKED', { name: user.name })
      }
      await editApprover(asking, username, now => ({
        value: { ...now, wrongPins: undefined },
        unrecorded: true,
      }))
      return { username, name: user.name }
    },
  }
}

/** @throws Refusal `FORBIDDEN` for somebody who may not give approvals */
function mustApprove({ state, role }: User): void {
  if (state !== 'active' || !mayCall('manager', role)) throw new Refusal('FORBIDDEN', { needs: 'manager' })
}
