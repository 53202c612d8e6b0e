import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import { readSmallBucket } from './database-file'
import { databasePath } from './database-size'
import { LocalClusterFailure } from './failure'
import { dataPathsIn } from './node-folders'
import { compareVersions, minorOf } from './obtain/versions'

/**
 * The keys in which etcd records its data version (etcd, server/storage/schema/bucket.go). A restore removes the first
 * key, and the second key exists only from 3.6 onwards.
 */
const notes = [
  ['cluster', 'clusterVersion'],
  ['meta', 'storageVersion'],
] as const

/**
 * The oldest etcd version that can open this data, such as `3.6`. The version is read from the data itself, so it is
 * correct no matter which release or tool wrote the data.
 * @param data a data folder or a backup
 * @returns undefined if there is no data, or the data has no version
 */
export async function versionOfData(data: string): Promise<string | undefined> {
  const nodes = await dataPathsIn(join(data, 'etcd')).catch(() => [])
  const files = nodes.length > 0 ? nodes.map(databasePath) : [data]
  const noted = files.flatMap(file => notes.map(([bucket, key]) => readSmallBucket(file, bucket, key)))
  const versions = (await Promise.all(noted)).flatMap(version => (version ? minorOf(version) : []))
  return versions.sort(compareVersions).at(-1)
}

/** @param tried a message for each etcd that was considered */
export function needsNewer(data: string, needed: string, tried: readonly Message[]): LocalClusterFailure {
  return new LocalClusterFailure(
    'etcd-unfit',
    coded.start.inTurn(coded.cluster.needsNewer(data, needed), ...tried),
  )
}
