import type { NodeTest } from '#shared/tills/connection-test'
import { keepsUsersApart, meetsFloor } from '../local/obtain/versions'

/**
 * Below the minimum version, one user can act with another's permissions. Having users is then worse than having none, so
 * the till refuses to connect. Below the minimum version for clusters with users, a user can only read more than they
 * should, so the till shows a warning and sales continue.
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
