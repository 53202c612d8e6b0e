import { mayCall } from '#shared/users/roles'
import { refused } from '../../cluster/node-agent'
import { keyspace } from '../../data/keyspace'
import type { Clock } from '../../platform/clock'
import type { PersistedValue } from '../../terminal/kept'
import type { Uses } from '../../terminal/uses'
import { createSignInPauses, passwordFits } from '../users'

type Managers = PersistedValue<{ username: string; passwordHash: string }[]>

/** @returns a function that saves the managers' and admins' password hashes, if they have changed */
export function rememberingManagers({ connection, replica }: Uses<'connection' | 'replica'>, kept: Managers) {
  let saved: string | undefined
  return async (): Promise<void> => {
    const { staff, passwords } = replica.state
    const managers = [...staff.values()].filter(
      ({ role, state }) => state === 'active' && mayCall('manager', role),
    )
    const marks = JSON.stringify(managers.map(({ username }) => [username, passwords.get(username)]))
    if (marks === saved) return
    const found = await Promise.all(
      managers.map(({ username }) => connection.get(keyspace.user.key(username))),
    )
    const users = found.flatMap(kv => (kv ? keyspace.user.read(kv) : []))
    await kept.write(
      users.flatMap(({ username, passwordHash }) => (passwordHash ? { username, passwordHash } : [])),
    )
    saved = marks
  }
}

/** Works without the cluster. A till with no saved managers accepts any password, because it could otherwise never be repaired. */
export function checkingManagers(kept: Managers, clock: Clock) {
  const pauses = createSignInPauses(clock)
  return async ({ username, password }: { username: string; password: string }): Promise<void> => {
    pauses.check(username)
    const managers = (await kept.read()) ?? []
    const { passwordHash } = managers.find(one => one.username === username) ?? {}
    if (managers.length === 0 || (await passwordFits(passwordHash, password)))
      return pauses.succeeded(username)
    pauses.failed(username)
    throw refused('password')
  }
}
