import type { NodeTest } from '#shared/tills/connection-test'
import { keepsUsersApart, meetsFloor } from '../local/obtain/versions'

/**
 * There are two minimum versions. Below the general minimum, one user can act with another's permissions. Having users is
 * then worse than having none, so the till refuses to connect. Below the minimum for clusters with users, the only risk
 * is that a user can read more than they should, so the till shows a warning and sales continue.
 */
export function judge(
  version: string,
  hasUsers: boolean,
): Pick<NodeTest, 'version' | 'belowFloor' | 'problem' | 'usersReadTooMuch'> {
  const belowFloor = !meetsFloor(version)
  if (!hasUsers || keepsUsersApart(version)) return { version, belowFloor }
  return belowFloor
    ? { version, belowFloor, problem: { code: 'too-old-for-users', detail: version } }
    : { version, belowFloor, usersReadTooMuch: true }
}
