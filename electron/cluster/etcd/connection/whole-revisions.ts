import type { KeyValueChange } from '../model'

/**
 * etcd splits a response that exceeds the request size limit into fragments, possibly in the middle of a revision. This
 * buffers the last revision of a fragment until the next response shows that it is complete.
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
