import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace, type RestoreEpoch } from '../../../data/keyspace'
import {
  comesBack,
  fingerprint,
  idOf,
  isPartOf,
  type JournalledChange,
  type JournalledWrite,
  lasting,
  originalsOf,
  positionOf,
} from '../changes/change'
import { keepingRevocations } from './revocations'

const { recovered, audit, gift } = keyspace

/** The outcome for a change, and which of its writes are applied. */
export interface RecoveryVerdict {
  is: 'there' | 'back' | 'back-without-record' | 'conflict'
  writes: JournalledWrite[]
}

export interface RecoverySnapshot {
  era: RestoreEpoch
  /** Those of the change's keys that exist, plus its `recovered` mark if there is one. */
  keys: ReadonlyMap<string, KeyValue>
  /** False if the change claims a place that can no longer be sold. */
  hasPlaces: boolean
}

/** Whether a write's key still has the value that the change replaced. */
export const isAsExpected = ({ key, was, erases }: JournalledWrite, keys: RecoverySnapshot['keys']) =>
  erases || fingerprint(key, lasting(key, keys.get(key))) === was

export function verdictOn(change: JournalledChange, found: RecoverySnapshot): RecoveryVerdict {
  if (isThere(change, found)) return { is: 'there', writes: [] }
  const { era: restoreEpoch, keys, hasPlaces } = found
  const isAsFound = (write: JournalledWrite) => isAsExpected(write, keys)
  const those = (...ways: ReturnType<typeof comesBack>[]) =>
    change.writes.filter(({ key }) => ways.includes(comesBack(key)))
  const trail = those('trail')
  const own = those('alone', 'with-trail')
  // In the first round there are no new changes yet, so the journal's value is the newest.
  const newest = those('newest').flatMap(write =>
    keepingRevocations(write, keys.get(write.key), !restoreEpoch.outcome || isAsFound(write)),
  )
  const fitsTrail = trail.every(isAsFound)
  const fits = hasPlaces && own.every(isAsFound)
  const standsAlone = those('with-trail').length === 0
  if (fits && fitsTrail) return { is: 'back', writes: [...own, ...newest, ...trail] }
  if (fits && standsAlone) return { is: 'back-without-record', writes: [...own, ...newest] }
  const isBooking = own.some(({ key }) => gift.parts(key))
  // The audit record of a non-monetary change stays valid even if the change conflicts. Keeping the record means that the
  // till's later sales can still be replayed.
  const record = standsAlone && !isBooking && fitsTrail ? trail : []
  return { is: 'conflict', writes: [...own.filter(({ erases }) => erases), ...record] }
}

/**
 * A change made by an earlier recovery counts as present if the original change is present. The mark written by that
 * recovery identifies the original.
 */
function isThere(change: JournalledChange, { era: restoreEpoch, keys }: RecoverySnapshot): boolean {
  const isDone = (id: string) => keys.has(recovered.key(id)) || isPartOf(restoreEpoch, positionOf(id))
  const isWritten = ({ key, value }: JournalledWrite) => lasting(key, keys.get(key)) === value
  return (
    [idOf(change), ...originalsOf(change)].some(isDone) ||
    // Replay an erasure even if there is nothing to erase, so that the journals keep it for the next backup.
    change.writes.every(write => !write.erases && isWritten(write)) ||
    change.writes.some(write => write.value && audit.parts(write.key) && isWritten(write))
  )
}
