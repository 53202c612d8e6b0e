import { Refusal } from '#shared/contract/refusals'
import { mayCall } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, type User } from '../../data/keyspace'
import type { Actor, AuditLog } from '../../terminal/audit-log'
import { editRecord, found, type RecordChange } from '../../terminal/edit-record'
import { editUser } from './edit-user'
import { hashPassword, passwordFits } from './passwords'

/** After this many wrong attempts in a row, counted across all terminals, a PIN is locked until a new one is set. */
export const wrongPinsAtMost = 5

type Use = 'approves' | 'takes-over'

/** Manages PINs. Supervisors use them to approve steps at another user's till, and cashiers use them to take over a till. */
export interface Pins {
  /** Sets and unlocks the user's own PIN. An admin can do this for any member of staff. */
  set(
    by: SessionUser,
    input: { operationId?: string | undefined; username: string; pin: string },
  ): Promise<void>
  /**
   * Returns the PIN's owner if the PIN is correct. `asking` is the user at the till.
   * @throws Refusal `PIN_WRONG`, `PIN_LOCKED`, `PIN_NOT_SET`, or `FORBIDDEN` if the owner's role does not allow this use
   */
  check(asking: Actor, username: string, pin: string, use?: Use): Promise<{ username: string; name: string }>
}

export function createPins(options: { connection: Connection; auditLog: AuditLog }): Pins {
  const editOwner = (by: Actor, username: string, use: Use, change: (user: User) => RecordChange<User>) =>
    editRecord(
      options,
      { kind: keyspace.user, key: keyspace.user.key(username), by, what: username },
      stored => {
        const user = found(stored, 'user', username)
        requireRole(user, use === 'approves' ? 'manager' : 'cashier')
        return change(user)
      },
    )

  /** Counts the attempt before checking the PIN, so that at most five concurrent guesses are checked across all tills. */
  const counted = (user: User, use: Use): RecordChange<User> => {
    if (!user.pinHash) throw new Refusal('PIN_NOT_SET', ownerOf(user, use))
    const wrong = user.wrongPins ?? 0
    if (wrong >= wrongPinsAtMost) throw new Refusal('PIN_LOCKED', ownerOf(user, use))
    const value = { ...user, wrongPins: wrong + 1 }
    // The last attempt before the PIN locks is audited, whether or not it succeeds.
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
          requireRole(user, 'cashier')
          return {
            value: { ...user, pinHash, wrongPins: undefined },
            action: 'pin-set',
            detail: {},
          }
        },
      })
    },

    async check(asking, username, pin, use = 'approves') {
      const user = await editOwner(asking, username, use, stored => counted(stored, use))
      if (!(await passwordFits(user.pinHash, pin))) {
        const left = wrongPinsAtMost - (user.wrongPins ?? 0)
        throw left > 0 ? new Refusal('PIN_WRONG', { left }) : new Refusal('PIN_LOCKED', ownerOf(user, use))
      }
      await editOwner(asking, username, use, now => ({
        value: { ...now, wrongPins: undefined },
        unrecorded: true,
      }))
      return { username, name: user.name }
    },
  }
}

const ownerOf = ({ name }: User, use: Use) => ({ name, isOwn: use === 'takes-over' })

/** @throws Refusal `FORBIDDEN` */
function requireRole({ state, role }: User, needs: 'cashier' | 'manager'): void {
  if (state !== 'active' || !mayCall(needs, role)) throw new Refusal('FORBIDDEN', { needs })
}
