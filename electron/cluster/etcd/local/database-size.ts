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

/** Whether a node's next start gives it a larger quota. */
export const hasOutgrown = (quotaBytes: number, fileBytes: number): boolean => fileBytes > quotaBytes / 2

/**
 * The quota with which a node starts: it doubles until at least half of it is free. etcd cannot change it while it runs.
 * The smallest quota stops the whole cluster, so a node that has yet to copy the others' data gets room for any venue.
 */
export function quotaFor(dataPath: string, as: StartsAs, leastBytes = firstQuotaBytes): number {
  const fileBytes = databaseBytes(dataPath)
  if (fileBytes === 0 && as !== 'founder') return newcomerQuotaBytes
  let quotaBytes = leastBytes
  while (hasOutgrown(quotaBytes, fileBytes)) quotaBytes *= 2
  return quotaBytes
}

/** How much longer than an empty one a node may take to answer: it indexes all keys first. Slow computers need 30 s a GiB. */
export const indexingMs = (fileBytes: number): number => Math.round((90_000 * fileBytes) / gibibyte)
