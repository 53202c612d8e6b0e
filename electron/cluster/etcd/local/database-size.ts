import { statSync } from 'node:fs'
import { join } from 'node:path'
import type { StartsAs } from './who-starts'

const gibibyte = 1024 ** 3

const firstQuotaBytes = 4 * gibibyte
const newcomerQuotaBytes = 32 * gibibyte

/** The database in a node's `data-dir`. */
export const databasePath = (dataPath: string): string => join(dataPath, 'member', 'snap', 'db')

/** Zero for a node that has no database yet. */
export const databaseBytes = (dataPath: string): number =>
  statSync(databasePath(dataPath), { throwIfNoEntry: false })?.size ?? 0

/** Whether a node will get a larger quota at its next start. */
export const hasOutgrown = (quotaBytes: number, fileBytes: number): boolean => fileBytes > quotaBytes / 2

/**
 * A node's quota, which is doubled until the database uses at most half of it. etcd cannot change the quota while
 * running. Writes stop for the whole cluster when any node reaches its quota. A node that still has to copy the others'
 * data therefore gets a quota large enough for any venue.
 */
export function quotaFor(dataPath: string, as: StartsAs, leastBytes = firstQuotaBytes): number {
  const fileBytes = databaseBytes(dataPath)
  if (fileBytes === 0 && as !== 'founder') return newcomerQuotaBytes
  let quotaBytes = leastBytes
  while (hasOutgrown(quotaBytes, fileBytes)) quotaBytes *= 2
  return quotaBytes
}

/** The extra startup time allowed for a node to index its keys before it responds. Slow computers need 30 s per GiB. */
export const indexingMs = (fileBytes: number): number => Math.round((90_000 * fileBytes) / gibibyte)
