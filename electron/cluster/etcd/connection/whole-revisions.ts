import type { KeyValueChange } from '../model'

/**
 * If a response exceeds the request size limit, etcd splits it into fragments, possibly in the middle of a revision. This
 * function buffers a fragment's last revision until the next response shows that the revision is complete.
 */
export function wholeRevisions(): (changes: KeyValueChange[], moreFragments: boolean) => KeyValueChange[] {
  let held: KeyValueChange[] = []
  return (changes, moreFragments) => {
    if (!moreFragments && held.length === 0) return changes
    const all = held.concat(changes)
    const unfinished = moreFragments ? all.at(-1)?.revision : undefined
    const firstUnfinished = all.findIndex(change => change.revision === unfinished)
    if (firstUnfinished === -1) {
      held = []
      return all
    }
    held = all.slice(firstUnfinished)
    return all.slice(0, firstUnfinished)
  }
}
