/** The etcd version requirements. */
import { floorsWithUsers } from '#shared/cluster/etcd-floor'

/** The oldest etcd that supports our nodes' flags and learner nodes. */
export const oldestThatRuns = '3.4'

/** The newest etcd that is known to accept those flags. */
export const newestKnown = '3.7'

/**
 * The lowest patch of each minor version that is safe for production. Older patches lose watch events after a compaction,
 * revoke leases wrongly, and let nested transactions bypass authorization (CVE-2026-33343).
 */
const floors = ['3.5.30', '3.6.11']

/** The minimum versions, for display. */
export const floorText = '3.5.30 (3.6: 3.6.11)'

function parse(version: string): [major: number, minor: number, patch: number] {
  const [, major = 0, minor = 0, patch = 0] = /^(\d+)\.(\d+)(?:\.(\d+))?/.exec(version) ?? []
  return [Number(major), Number(minor), Number(patch)]
}

/** Turns `3.5.30` into `3.5`. */
export const minorOf = (version: string): string => parse(version).slice(0, 2).join('.')

/** Compares two versions, returning a negative number if `left` is older. An unparsable version is older than any other. */
export function compareVersions(left: string, right: string): number {
  const [a, b] = [parse(left), parse(right)]
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2]
}

/** Whether `version` is equal to or newer than `least`, such as `3.6` or `3.6.11`. */
export const isAtLeast = (version: string, least: string): boolean => compareVersions(version, least) >= 0

/** Whether the version meets the listed minimum. Minor versions newer than all those listed pass, and older ones fail. */
function meets(version: string, listed: readonly string[]): boolean {
  const own = listed.find(floor => minorOf(floor) === minorOf(version))
  return (own ? [own] : listed).every(floor => isAtLeast(version, floor))
}

/** Whether this version of etcd is safe for production. */
export const meetsFloor = (version: string): boolean => meets(version, floors)

/** Whether this version of etcd fully enforces each user's read permissions. */
export const keepsUsersApart = (version: string): boolean => meets(version, floorsWithUsers)
