import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { StaffRecord, UserSummary } from '#shared/users/contract'
import type { SessionUser } from '#shared/users/session-contract'
import type { Connection } from '../../cluster/etcd/model'
import type { User } from '../../data/keyspace'
import type { AuditLog } from '../../terminal/audit-log'
import { withChangedFields } from '../../terminal/changed-fields'
import { editUser } from './edit-user'
import { hashPassword } from './passwords'

/**
 * Lets an admin change a staff member's name, rights or password.
 * @throws Refusal `OWN_ACCOUNT` for the admin's own rights and password, `NOT_FOUND`, `EDITED_MEANWHILE`,
 * `ACCOUNT_DISABLED`, `FORBIDDEN`
 */
export async function changeStaff(
  options: { connection: Connection; auditLog: AuditLog },
  by: SessionUser,
  { operationId, username, seen, wanted, password }: Input<'users', 'change'>,
): Promise<UserSummary> {
  const takesRights = wanted.role !== seen.role || wanted.state !== seen.state
  if (username === by.username && (takesRights || password !== undefined))
    throw new Refusal('OWN_ACCOUNT', {})
  const passwordHash = password === undefined ? undefined : await hashPassword(password)
  const { name, email, role, state } = await editUser(options, {
    operationId,
    username,
    by,
    asAdmin: true,
    change(user) {
      const now = recordOf(user)
      const record = withChangedFields(user.name, { now, seen, wanted })
      if (!record && !passwordHash) return { value: user }
      const next = { ...user, ...record, ...(passwordHash && { passwordHash }) }
      const detail = {
        from: rightsOf(user),
        to: rightsOf(next),
        newName: next.name !== user.name,
        newPassword: passwordHash !== undefined,
      }
      return { value: next, action: 'user-changed', detail }
    },
  })
  return { username, name, email, role, state }
}

/** @throws Refusal `NOT_FOUND` if the user is a customer rather than staff */
function recordOf({ username, name, role, state }: User): StaffRecord {
  if (role === 'customer') throw new Refusal('NOT_FOUND', { what: 'user', id: username })
  return { name, role, state }
}

const rightsOf = ({ role, state }: User) => ({ role, state })
