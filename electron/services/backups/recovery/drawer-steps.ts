import { isAction } from '#shared/contract/actions'
import { markOf } from '#shared/drawers/shift'
import type { KeyValue } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { drawerKey, formatVersions, keyspace, type LateStep } from '../../../data/keyspace'
import { reaches } from '../../../terminal/format-version'
import type { Uses } from '../../../terminal/uses'
import { mergedStep } from '../../drawers'
import { fingerprint, type JournalledChange, valuesOf } from '../changes/change'

const { audit, drawer, closing, movement, settlement } = keyspace

/** The drawer step that a change made, if any. Settlements have their own numbers and are not drawer steps here. */
export function drawerStepOf(change: JournalledChange): LateStep | undefined {
  const [record] = valuesOf(change, audit)
  const [closed] = valuesOf(change, closing)
  if (!record || !(closed || drawer.parts(record.subject)) || valuesOf(change, settlement).length > 0)
    return undefined
  const { action, at, subject } = record
  const movements = valuesOf(change, movement).sort((a, b) => a.number - b.number)
  const shift = valuesOf(change, drawer).find(({ number }) => drawerKey(number) === subject)?.shift
  const ends = isAction(action, 'cash-moved') ? movements.flatMap(({ from, to }) => [from, to]) : []
  const mark = closed?.shift ?? shift ?? ends.find(end => end && drawerKey(end.drawer) === subject)
  return mark && { action, at, mark: markOf(mark), shift, closing: closed, movements }
}

/** An older till's audit would reject a Z report that fills a gap in the chain. */
export const recoversDrawerSteps = ({ replica }: Uses<'replica'>) =>
  reaches(replica.state, formatVersions.entries)

/**
 * A drawer step as it would be written now that other drawers have used the number series and the safe.
 * @returns the change, and the current values of the keys that it merges; undefined if it cannot be merged
 */
export async function withSharedKeysMerged(
  options: Uses<'connection' | 'replica'>,
  change: JournalledChange,
): Promise<{ change: JournalledChange; keys: Map<string, KeyValue> } | undefined> {
  const step = recoversDrawerSteps(options) ? drawerStepOf(change) : undefined
  const values = step && (await mergedStep(options.connection, step))
  if (!values) return undefined
  const keys = await readKeys(options.connection, [...values.keys()])
  const merged = [...values].map(([key, value]) => ({
    key,
    value,
    was: fingerprint(key, keys.get(key)?.value),
  }))
  return {
    keys,
    change: { ...change, writes: [...change.writes.filter(({ key }) => !values.has(key)), ...merged] },
  }
}
