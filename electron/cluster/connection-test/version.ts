import type { NodeTest } from '#shared/domain/connection-test'
import { meetsFloor } from '../local/obtain/binary'

/** Below the minimum version a user can bypass permissions (CVE-2026-33343), so having users is worse than none. */
export function judge(
  version: string,
  hasUsers: boolean,
): Required<Pick<NodeTest, 'version' | 'belowFloor'>> & Pick<NodeTest, 'problem'> {
  const belowFloor = !meetsFloor(version)
  const problem = { code: 'too-old-for-users', detail: version } as const
  return { version, belowFloor, ...(belowFloor && hasUsers && { problem }) }
}
