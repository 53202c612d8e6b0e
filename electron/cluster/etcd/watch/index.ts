export { byRevision, type Mirror, type MirrorOptions, type MirrorState, mirror, type MirrorTarget } from './mirror'
export { oldestKept } from './oldest-kept'
export type { SnapshotSelector } from './snapshot'
export { watchOnce } from './watch-once'
