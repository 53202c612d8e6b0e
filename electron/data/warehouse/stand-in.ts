import type { Connection } from '../../cluster/etcd/model'
import { mirror } from '../../cluster/etcd/watch'
import type { Log } from '../../platform/logging/log'
import { affectsReports } from './keys'
import type { Bookmark, Resumption } from './protocol'

export interface StandIn {
  /** Stops watching. @returns how the next process can resume, or undefined if the watch had a gap */
  close(): Resumption | undefined
}

/**
 * Follows the cluster while the reporting process is not running. The next process skips the revisions that are seen
 * here, so a compaction in the meantime does not force a rebuild.
 * @param onNeeded called with the revision of the first change that affects the reports, or with 0 at a gap.
 * It must close the stand-in.
 */
export function standIn(
  connection: Connection,
  log: Log,
  bookmark: Bookmark,
  onNeeded: (revision: number) => void,
): StandIn {
  let resumption: Resumption | undefined = { ...bookmark, unchangedUntil: bookmark.position.revision }
  let isClosed = false
  const watching = mirror({
    connection,
    log,
    after: bookmark.position,
    prefix: '',
    snapshotPrefixes: [],
    onState: () => {},
    onSnapshot() {
      resumption = undefined
      if (!isClosed) onNeeded(0)
      return { take: () => {}, done: () => {} }
    },
    onChanges(revision, changes) {
      if (isClosed) return
      if (changes.some(({ key }) => affectsReports(key))) onNeeded(revision)
      else resumption = { ...bookmark, unchangedUntil: revision }
    },
  })
  return {
    close() {
      isClosed = true
      watching.close()
      return resumption
    },
  }
}
