import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { Message } from '#shared/base/message'
import { coded, messageIn } from '#shared/languages/coded'
import { writeWhole } from '../../../platform/files/write-whole'
import type { Log } from '../../../platform/logging/log'
import { readFile, rename, rm, syncFolder } from '../../../platform/os/file-system'
import { identifySelf } from '../../../platform/os/processes'
import { readOrDrawCluster, withoutNotes, writeCluster } from '../local/cluster-file'
import { dataFolderFailure, LocalClusterFailure } from '../local/failure'
import { endLeftovers } from '../local/leftovers'
import type { EtcdBinary } from '../local/obtain/binary'
import { fileFailure } from './failure'
import { restoreMembers } from './restore-members'
import { revisionsToSkip } from './revisions-to-skip'
import { checkSnapshot } from './snapshot-file'

/**
 * The plan for replacing a data folder's cluster: the folder `etcd` moves to `aside`, and `ready` takes its place. All
 * three are sibling folders. The plan file exists until the new cluster responds, and until then everything can be
 * undone. The file is then renamed and kept until `owed` has been delivered to the cluster.
 */
const plan = z.object({
  v: z.literal(1),
  /** The only process allowed to carry out the plan. A later process has no caller to report success to, so it rolls back. */
  by: z.object({ pid: z.number(), startedAt: z.string() }),
  token: z.string().min(1),
  tokenBefore: z.string().min(1),
  ready: z.string().regex(/^[\w-]+$/),
  /** Absent if there was no cluster. */
  aside: z
    .string()
    .regex(/^[\w-]+$/)
    .optional(),
  /** Data to deliver to the new cluster. Only the caller that prepares the replacement knows its shape. */
  owed: z.unknown().optional(),
})
type ClusterReplacementPlan = z.infer<typeof plan>

const debt = plan.pick({ v: true, token: true, owed: true })

/** The number of nodes to create if the data folder has no cluster. */
const nodesOfNew = 3

const planPath = (dataDir: string) => join(dataDir, 'restore-plan.json')
const untoldPath = (dataDir: string) => join(dataDir, 'restore-untold.json')
/** Each attempt has its own folder. If the application was killed, its restore tool may still be writing to the previous folder. */
const readyPrefix = 'etcd-restored-'
const currentPath = (dataDir: string) => join(dataDir, 'etcd')

/** The name must be unused, because a rollback takes an existing folder for the cluster that it has to put back. */
function unusedAside(dataDir: string, at: Date): string {
  const name = `etcd-until-${at.toISOString().slice(0, 19).replaceAll(':', '-')}`
  return existsSync(join(dataDir, name)) ? unusedAside(dataDir, new Date(at.getTime() + 1_000)) : name
}

/**
 * Builds a replacement cluster from a snapshot. The data folder's current cluster can keep running meanwhile. The
 * replacement takes over the next time this process starts the cluster.
 * @param options.revision the snapshot's revision
 * @param options.seen the highest known revision of the current cluster
 * @param options.at the timestamp used to name the folder that the current data moves to
 * @param options.owed takes that folder and returns the data that `settleOwed` delivers to the new cluster
 * @returns the folder that the current data moves to, if there is any data; the data is never deleted
 * @throws BackupFailure
 */
export async function prepareReplacement(
  snapshot: string,
  options: {
    dataDir: string
    binary: EtcdBinary
    revision: number
    seen?: number
    at: Date
    log: Log
    owed?(aside: string | undefined): unknown
    onProgress?(done: number, total: number): void
  },
): Promise<string | undefined> {
  const { dataDir, at, log } = options
  await checkSnapshot(snapshot)
  await undoReplacement(dataDir, log)
  const known = await readOrDrawCluster(dataDir, nodesOfNew)
  const by = await identifySelf()
  // A new token gives the cluster a new identity, so no client mistakes it for the old one.
  const token = randomUUID()
  const ready = `${readyPrefix}${randomUUID()}`
  const aside = existsSync(currentPath(dataDir)) ? unusedAside(dataDir, at) : undefined
  const asidePath = aside && join(dataDir, aside)
  try {
    const skip = revisionsToSkip(at, options)
    await restoreMembers(snapshot, { ...known, token }, join(dataDir, ready), { ...options, skip })
    const owed = options.owed?.(asidePath)
    const planned: ClusterReplacementPlan = { v: 1, by, token, tokenBefore: known.token, ready, aside, owed }
    await writeWhole(planPath(dataDir), JSON.stringify(planned))
  } catch (error) {
    await undoReplacement(dataDir, log)
    throw fileFailure(dataDir, error)
  }
  return asidePath
}

/**
 * Starts a data folder's cluster, or the replacement that this process prepared. The previous cluster is put back if the
 * replacement fails to start or was left behind by a killed process.
 * @param start receives the reason if a replacement was rolled back
 * @throws LocalClusterFailure `in-use`, `data-folder`, and whatever `start` throws
 */
export async function startReplaced<T extends { stop(): Promise<void> }>(
  dataDir: string,
  log: Log,
  start: (undone?: Message) => Promise<T>,
): Promise<T> {
  const planned = await read(planPath(dataDir), plan)
  if (!planned || !isDeepStrictEqual(planned.by, await identifySelf())) {
    const isUndone = await undoReplacement(dataDir, log)
    return start(isUndone ? coded.backup.closedEarly() : undefined)
  }
  try {
    await replace(dataDir, planned)
    const cluster = await start()
    await closePlan(dataDir, planned.owed).catch(async error => {
      await cluster.stop()
      throw error
    })
    log.warn(
      { 'event.action': 'cluster-restored', 'file.path': planned.aside },
      'replaced the cluster with a backup',
    )
    return cluster
  } catch (error) {
    log.error({ 'event.action': 'restore-failed', err: error }, 'the restored cluster failed to start')
    if (!(await undoReplacement(dataDir, log))) throw error
    return start(messageIn(error))
  }
}

async function replace(dataDir: string, { ready, aside, token }: ClusterReplacementPlan): Promise<void> {
  const current = currentPath(dataDir)
  if (aside) await rename(current, join(dataDir, aside))
  await rename(join(dataDir, ready), current)
  await syncFolder(dataDir)
  await writeCluster(dataDir, { ...withoutNotes(await readOrDrawCluster(dataDir, nodesOfNew)), token })
}

/**
 * Rolls back a replacement, no matter how far it has progressed. If the power fails at any step, the next start resumes
 * the rollback.
 * @returns whether there was both a replacement to roll back and a previous cluster
 * @throws LocalClusterFailure `in-use`, `data-folder`
 */
export async function undoReplacement(dataDir: string, log: Log): Promise<boolean> {
  const planned = await read(planPath(dataDir), plan)
  const current = currentPath(dataDir)
  try {
    if (planned) {
      const { ready, aside } = planned
      if (aside ? existsSync(join(dataDir, aside)) : !existsSync(join(dataDir, ready))) {
        await endLeftovers(join(current, 'processes.json'), log)
        if (existsSync(current)) await rename(current, join(dataDir, ready))
        if (aside) await rename(join(dataDir, aside), current)
        await syncFolder(dataDir)
      }
    }
    // Remove the prepared data first: it may have filled the disk.
    const isLeft = await removeReady(dataDir)
    if (planned) {
      const known = await readOrDrawCluster(dataDir, nodesOfNew)
      const { tokenBefore } = planned
      // Notes about the replacement's nodes do not apply to the previous cluster.
      if (known.token !== tokenBefore)
        await writeCluster(dataDir, { ...withoutNotes(known), token: tokenBefore })
      await closePlan(dataDir)
    }
    return (isLeft || planned !== undefined) && existsSync(current)
  } catch (error) {
    throw error instanceof LocalClusterFailure ? error : dataFolderFailure(dataDir, error)
  }
}

/** @returns whether there was a prepared folder. */
async function removeReady(dataDir: string): Promise<boolean> {
  const names = existsSync(dataDir) ? await readdir(dataDir) : []
  const ready = names.filter(name => name.startsWith(readyPrefix))
  // If the application was killed, its restore tool may still be writing to a folder. That folder is removed at the next
  // start.
  for (const name of ready) await rm(join(dataDir, name), { recursive: true, force: true }).catch(() => {})
  return ready.length > 0
}

/**
 * Calls `tell` with any data still to be delivered to a restored cluster, including data left by a killed process. `tell`
 * must be idempotent, because it is called again if the process is killed midway.
 * @throws LocalClusterFailure `data-folder`, and whatever `tell` throws, in which case the data stays pending
 */
export async function settleOwed(dataDir: string, tell: (owed: unknown) => Promise<unknown>): Promise<void> {
  const path = untoldPath(dataDir)
  const untold = await read(path, debt)
  if (!untold) return
  await tell(untold.owed)
  // Another restore may have finished in the meantime.
  if ((await read(path, debt))?.token === untold.token) await rm(path, { force: true })
}

/** Stores data for `settleOwed` to deliver to the cluster with this token, which was created by other means. */
export const owe = (dataDir: string, token: string, owed: unknown): Promise<void> =>
  writeWhole(untoldPath(dataDir), JSON.stringify({ v: 1, token, owed }))

async function read<T>(path: string, shape: z.ZodType<T>): Promise<T | undefined> {
  try {
    return existsSync(path) ? shape.parse(JSON.parse(await readFile(path, 'utf8'))) : undefined
  } catch (error) {
    throw dataFolderFailure(path, error)
  }
}

/** Closes the plan durably. If the plan reappeared after a power cut, it would roll back a cluster that already has new sales. */
async function closePlan(dataDir: string, owed?: unknown): Promise<void> {
  const path = planPath(dataDir)
  await (owed === undefined ? rm(path) : rename(path, untoldPath(dataDir)))
  await syncFolder(dataDir)
}
