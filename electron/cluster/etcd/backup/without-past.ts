import { ClusterFailure, type Connection } from '../model'
import { saveSnapshot } from './snapshot-file'

/**
 * Saves a temporary cluster without earlier values and free pages, in which a plain snapshot still has what was deleted.
 * @returns the revision that the cluster had before; leases that run out meanwhile raise it
 */
export async function saveWithoutPast(copy: Connection, path: string): Promise<number> {
  const { revision } = await copy.range('', '\0', { countOnly: true })
  await copy.compact(revision).catch((error: unknown) => {
    if (!(error instanceof ClusterFailure) || error.reason !== 'compacted') throw error
  })
  for (const endpoint of copy.endpoints) await copy.care.defragment(endpoint)
  await saveSnapshot(copy, path)
  return revision
}
