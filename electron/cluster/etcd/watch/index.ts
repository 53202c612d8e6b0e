export {
  byRevision,
  type Mirror,
  type MirrorOptions,
  type MirrorState,
  type MirrorTarget,
  mirror,
} from './mirror'
export { oldestKept } from './oldest-kept'
export type { SnapshotSelector } from './snapshot'
export { watchOnce } from './watch-once'
