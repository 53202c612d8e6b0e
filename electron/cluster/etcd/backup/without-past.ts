import { ClusterFailure, type Connection } from '../model'
import { saveSnapshot } from './snapshot-file'

/**
 * Compacts and defragments a temporary cluster, then saves a snapshot of it. A plain snapshot would still contain deleted
 * data in old revisions and free pages.
 * @returns the cluster's revision before saving; leases that expire during the save increase the revision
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
