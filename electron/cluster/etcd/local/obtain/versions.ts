/** Which versions of etcd are good for what. */
import { floorsWithUsers } from '#shared/cluster/etcd-floor'

/** The oldest etcd that knows the flags of our nodes, and nodes that join without a vote. */
export const oldestThatRuns = '3.4'

/** The newest etcd of which we know that it takes those flags. */
export const newestKnown = '3.7'

/**
 * The lowest patch of each minor version that is fit for real use. Older patches lose watch events after a compaction,
 * revoke leases wrongly, and let nested transactions bypass authorization (CVE-2026-33343).
 */
const floors = ['3.5.30', '3.6.11']

/** The floors, in words. */
export const floorText = '3.5.30 (3.6: 3.6.11)'

function parse(version: string): [major: number, minor: number, patch: number] {
  const [, major = 0, minor = 0, patch = 0] = /^(\d+)\.(\d+)(?:\.(\d+))?/.exec(version) ?? []
  return [Number(major), Number(minor), Number(patch)]
}

/** `3.5` of `3.5.30`. */
export const minorOf = (version: string): string => parse(version).slice(0, 2).join('.')

/** Orders two versions: negative when `left` is the older one. A version that cannot be read is older than any. */
export function compareVersions(left: string, right: string): number {
  const [a, b] = [parse(left), parse(right)]
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2]
}

/** Whether `version` is the `least` one, such as `3.6` or `3.6.11`, or newer. */
export const isAtLeast = (version: string, least: string): boolean => compareVersions(version, least) >= 0

/** Minors that are newer than the ones listed meet them, older ones do not. */
function meets(version: string, listed: readonly string[]): boolean {
  const own = listed.find(floor => minorOf(floor) === minorOf(version))
  return (own ? [own] : listed).every(floor => isAtLeast(version, floor))
}

/** Whether this version of etcd is good enough for real use. */
export const meetsFloor = (version: string): boolean => meets(version, floors)

/** Whether this version of etcd keeps each user to what that user may read. */
export const keepsUsersApart = (version: string): boolean => meets(version, floorsWithUsers)
