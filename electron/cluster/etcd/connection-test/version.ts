import type { NodeTest } from '#shared/tills/connection-test'
import { keepsUsersApart, meetsFloor } from '../local/obtain/versions'

/**
 * Below the floor a user can do what only another may, so having users is worse than none, and the till stays out. Below
 * the floor for clusters with users, a user can only read too much: the till warns, and the venue keeps selling.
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
