import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import { readSmallBucket } from './database-file'
import { databasePath } from './database-size'
import { LocalClusterFailure } from './failure'
import { dataPathsIn } from './node-folders'
import { compareVersions, minorOf } from './obtain/versions'

/**
 * Where etcd notes the version of its data (etcd, server/storage/schema/bucket.go). A restore removes the first; the
 * second is there from 3.6 on.
 */
const notes = [
  ['cluster', 'clusterVersion'],
  ['meta', 'storageVersion'],
] as const

/**
 * The oldest etcd that may open this data, such as `3.6`. The data itself is asked, so the answer is right whichever
 * release or tool wrote it.
 * @param data a data folder, or a backup
 * @returns undefined where there is no data, or it does not say
 */
export async function versionOfData(data: string): Promise<string | undefined> {
  const nodes = await dataPathsIn(join(data, 'etcd')).catch(() => [])
  const files = nodes.length > 0 ? nodes.map(databasePath) : [data]
  const noted = files.flatMap(file => notes.map(([bucket, key]) => readSmallBucket(file, bucket, key)))
  const versions = (await Promise.all(noted)).flatMap(version => (version ? minorOf(version) : []))
  return versions.sort(compareVersions).at(-1)
}

/** @param tried a sentence about each etcd that was looked at */
export function needsNewer(data: string, needed: string, tried: readonly Message[]): LocalClusterFailure {
  return new LocalClusterFailure(
    'etcd-unfit',
    coded.start.inTurn(coded.cluster.needsNewer(data, needed), ...tried),
  )
}
