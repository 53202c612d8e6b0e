export { byRevision, type Mirror, type MirrorOptions, type MirrorState, mirror, type Picture } from './mirror'
export { oldestKept } from './oldest-kept'
export type { Part } from './snapshot'
export { watchOnce } from './watch-once'
