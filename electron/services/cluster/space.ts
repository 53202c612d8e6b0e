import type { ClusterHealth, ClusterNode } from '#shared/cluster/contract'
import { hasOutgrown } from '../../cluster/etcd/local/database-size'
import type { Clock } from '../../platform/clock'
import { freeBytes } from '../../platform/files/free-bytes'
import type { Log } from '../../platform/logging/log'
import type { PersistedValue } from '../../terminal/kept'

const lookAtDiskEveryMs = 10_000

/** The usage of the fullest node at a point in time (milliseconds since the epoch). */
interface Filling {
  at: number
  usedBytes: number
}

const hourMs = 3_600_000
const dayMs = 24 * hourMs
/** The minimum observation period. Over a shorter period, recent deletions would affect the figure more than daily sales. */
const seenAtLeastMs = hourMs
const keptMs = 7 * dayMs
const apartMs = hourMs / 4
/** A smaller drop is normal; a larger one means that space was reclaimed. */
const roomMadeShare = 0.2

/** @returns the samples to keep, including `now` if a new sample is due. If nothing changed, this is the same list. */
export function withFilling(before: readonly Filling[], now: Filling): readonly Filling[] {
  const last = before.at(-1)
  if (last && now.at - last.at < apartMs && now.at >= last.at) return before
  return [...before.filter(({ at }) => at > now.at - keptMs && at < now.at), now]
}

/** The daily growth since space was last reclaimed. Unknown during the first hour. */
export function growthOf(
  kept: readonly Filling[],
  now: Filling,
): { seenMs: number; growthPerDayBytes?: number } {
  const seen = [...kept, now]
  const roomMade = seen.findLastIndex(
    ({ usedBytes }, at) => usedBytes < (seen[at - 1]?.usedBytes ?? 0) * (1 - roomMadeShare),
  )
  const first = seen[Math.max(0, roomMade)] ?? now
  const seenMs = Math.max(0, now.at - first.at)
  if (seenMs < seenAtLeastMs) return { seenMs }
  return { seenMs, growthPerDayBytes: ((now.usedBytes - first.usedBytes) / seenMs) * dayMs }
}

export interface SpaceOptions {
  /** Where this application's nodes store their data; undefined if it does not run the nodes. */
  dataDir: string | undefined
  /** Whether the application starts the nodes. If so, a stopped node that has outgrown its quota restarts with a larger one. */
  growsAtStart?: boolean
  /** Usage samples from before this start-up. */
  fillings: PersistedValue<readonly Filling[]>
  clock: Clock
  log: Log
}

interface Space extends Pick<ClusterHealth, 'space' | 'diskFreeBytes'> {
  /** The smallest quota, once every reachable node has reported its own. */
  limitBytes?: number | undefined
}

/** Tracks how much space the cluster has, and how fast it is filling up. */
export function watchSpace({ dataDir, growsAtStart, fillings, clock, log }: SpaceOptions) {
  let kept: readonly Filling[] | undefined
  /** Remember the quota of a briefly unreachable node, because it may be the smallest. */
  const quotas = new Map<string, number>()
  let diskFreeBytes: number | undefined
  let nextLookAt = Number.NEGATIVE_INFINITY

  fillings.read().then(
    (read = []) => {
      kept = read
    },
    (error: unknown) => {
      kept = []
      log.warn(
        { 'event.action': 'fillings-unreadable', err: error },
        'could not read the storage history; growth will be measured from now on',
      )
    },
  )
  const lookAtDisk = async () => {
    if (dataDir === undefined || clock.monotonic() < nextLookAt) return
    nextLookAt = clock.monotonic() + lookAtDiskEveryMs
    diskFreeBytes = await freeBytes(dataDir).catch(() => undefined)
  }
  const keep = (next: readonly Filling[]) => {
    if (next === kept) return
    kept = next
    fillings.write(next).catch((error: unknown) => {
      log.warn(
        { 'event.action': 'fillings-not-written', err: error },
        'could not save the storage history; growth will be measured afresh after a restart',
      )
    })
  }

  /** @param pausing the node that a task has paused. Its last quota applies until it reports a new one. */
  return (nodes: readonly ClusterNode[], pausing?: string): Space => {
    void lookAtDisk()
    const usedBytes = Math.max(0, ...nodes.map(node => node.dbInUseBytes ?? 0))
    // Zero means that no node reported a size: a database is never empty.
    if (usedBytes === 0) return { diskFreeBytes, space: { seenMs: 0 } }
    for (const { name, quotaBytes } of nodes) if (quotaBytes !== undefined) quotas.set(name, quotaBytes)
    const fileBytes = Math.max(usedBytes, ...nodes.map(node => node.dbSizeBytes ?? 0))
    for (const { name, answers } of nodes)
      if (!answers && name !== pausing && growsAtStart && hasOutgrown(quotas.get(name) ?? 0, fileBytes))
        quotas.delete(name)
    const limits = nodes.flatMap(({ name }) => quotas.get(name) ?? [])
    const isKnown = limits.length > 0 && nodes.every(node => !node.answers || node.quotaBytes !== undefined)
    const known = { diskFreeBytes, limitBytes: isKnown ? Math.min(...limits) : undefined }
    // All nodes share the same disk.
    const onDisk = fileBytes + (diskFreeBytes ?? Number.POSITIVE_INFINITY) / nodes.length
    const endsWithDisk = onDisk < Math.min(...limits)
    if (endsWithDisk) limits.push(onDisk)
    const space = {
      usedBytes,
      fileBytes,
      ...(endsWithDisk && { endsWithDisk }),
      ...(limits.length > 0 && { quotaBytes: Math.min(...limits) }),
    }
    if (!kept) return { ...known, space: { ...space, seenMs: 0 } }
    const now = { at: clock.now(), usedBytes }
    keep(withFilling(kept, now))
    return { ...known, space: { ...space, ...growthOf(kept, now) } }
  }
}
