import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace, type RestoreEpoch } from '../../../data/keyspace'
import {
  type JournalledChange,
  comesBack,
  fingerprint,
  idOf,
  isPartOf,
  lasting,
  originalsOf,
  positionOf,
  type JournalledWrite,
} from '../changes/change'

const { recovered, audit, gift } = keyspace

/** What becomes of a change, and which of its writes are carried out. */
export interface RecoveryVerdict {
  is: 'there' | 'back' | 'back-without-record' | 'conflict'
  writes: JournalledWrite[]
}

export interface RecoverySnapshot {
  era: RestoreEpoch
  /** The change's keys and its `recovered` mark, as far as they exist. */
  keys: ReadonlyMap<string, KeyValue>
  /** False if it claims a place that cannot be sold any more. */
  hasPlaces: boolean
}

export function verdictOn(change: JournalledChange, found: RecoverySnapshot): RecoveryVerdict {
  if (isThere(change, found)) return { is: 'there', writes: [] }
  const { era: restoreEpoch, keys, hasPlaces } = found
  const isAsFound = ({ key, was, erases }: JournalledWrite) =>
    erases || fingerprint(key, lasting(key, keys.get(key))) === was
  const those = (...ways: ReturnType<typeof comesBack>[]) =>
    change.writes.filter(({ key }) => ways.includes(comesBack(key)))
  const trail = those('trail')
  const own = those('alone', 'with-trail')
  // In the first round nobody has worked yet, so the journal's value is the newest.
  const newest = those('newest').filter(write => !restoreEpoch.outcome || isAsFound(write))
  const fitsTrail = trail.every(isAsFound)
  const fits = hasPlaces && own.every(isAsFound)
  const standsAlone = those('with-trail').length === 0
  if (fits && fitsTrail) return { is: 'back', writes: [...own, ...newest, ...trail] }
  if (fits && standsAlone) return { is: 'back-without-record', writes: [...own, ...newest] }
  const isBooking = own.some(({ key }) => gift.parts(key))
  // The record of a change without money is true even if the change lost. With it, the till's later sales still fit.
  const record = standsAlone && !isBooking && fitsTrail ? trail : []
  return { is: 'conflict', writes: [...own.filter(({ erases }) => erases), ...record] }
}

/** A change that an earlier recovery made is there if its original is. It names that by the mark that it wrote. */
function isThere(change: JournalledChange, { era: restoreEpoch, keys }: RecoverySnapshot): boolean {
  const isDone = (id: string) => keys.has(recovered.key(id)) || isPartOf(restoreEpoch, positionOf(id))
  const isWritten = ({ key, value }: JournalledWrite) => lasting(key, keys.get(key)) === value
  return (
    [idOf(change), ...originalsOf(change)].some(isDone) ||
    // An erasure that finds nothing is replayed all the same, so that the journals have it for the next backup.
    change.writes.every(write => !write.erases && isWritten(write)) ||
    change.writes.some(write => write.value && audit.parts(write.key) && isWritten(write))
  )
}
