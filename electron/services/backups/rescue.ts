import { rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { Backup } from '#shared/backups/contract'
import type { NodeCopy } from '#shared/backups/rescue-contract'
import { Refusal } from '#shared/contract/refusals'
import { coded, messageIn } from '#shared/languages/coded'
import { checkBackupAside } from '../../audit/checker-process'
import { BackupFailure, fileFailure } from '../../cluster/backup/failure'
import { snapshotNode } from '../../cluster/backup/node-copy'
import { prepareReplacement } from '../../cluster/backup/replace-cluster'
import { temporaryFolder } from '../../cluster/backup/throw-away'
import { type EtcdBinary, nodeCopies } from '../../cluster/local'
import type { Log } from '../../logging/log'
import { type Clock, instantOf } from '../../terminal/clock'
import { listBackups } from './folder'
import { requireAnswer, requireReadable } from './folder-answers'
import { restoredStep } from './restored-step'

/** Recovery for a till whose own nodes do not start. Nobody can sign in then, and no other page works. */
export interface Rescue {
  /** The state of each node's data, the most complete first. @throws Refusal `RESCUE_FAILED` */
  nodes(): Promise<NodeCopy[]>
  /** The folder's backups, the newest first, and what this till has sold since. @throws Refusal `RESCUE_FAILED` */
  backups(folder: string | undefined): Promise<{ folder: string; backups: (Backup & { later: number })[] }>
  /** Rebuilds all nodes from the whole node with the most data. @throws Refusal `RESCUE_FAILED`, `CLUSTER_BUSY` */
  rebuild(): Promise<void>
  /** Makes all nodes anew from a backup. @throws Refusal `RESCUE_FAILED`, `CLUSTER_BUSY`, `NOT_FOUND` */
  restore(folder: string, name: string): Promise<void>
  /** Begins an empty house; the old one is put aside. @throws Refusal `RESCUE_FAILED`, `CLUSTER_BUSY` */
  beginAnew(): Promise<void>
  /** Checks that no rescue is running. @throws Refusal `CLUSTER_BUSY` */
  leave(): void
  close(): void
}

/** A sale that this till has made, as its journal tells it. */
export interface SaleMade {
  orderId: string
  at: string
}

type Source = Pick<Backup, 'name' | 'takenAt'> & { path: string; revision: number }

export function createRescue(options: {
  dataDir: string
  defaultFolder: string
  namespace: string
  /** This till's id in that cluster, if it was ever enrolled. */
  terminalId(): Promise<string | undefined>
  /** The last sales of this till, the newest at the end. */
  lastSales(): Promise<SaleMade[]>
  putHouseAside(): Promise<unknown>
  /** An etcd that can open this backup or data folder. */
  binary(data: string): Promise<EtcdBinary>
  clock: Clock
  log: Log
}): Rescue {
  const { dataDir, defaultFolder, namespace, terminalId, lastSales, binary, clock, log } = options
  const closing = new AbortController()
  let isBusy = false

  const told = async <T>(work: () => Promise<T>): Promise<T> => {
    try {
      return await work()
    } catch (error) {
      if (error instanceof Refusal) throw error
      log.warn({ 'event.action': 'rescue-failed', err: error }, 'a rescue of the cluster came to nothing')
      throw new Refusal('RESCUE_FAILED', { detail: messageIn(error) }, { cause: error })
    }
  }
  const expectIdle = () => {
    if (isBusy) throw new Refusal('CLUSTER_BUSY', {})
  }
  const alone = async (work: () => Promise<void>): Promise<void> => {
    expectIdle()
    isBusy = true
    await told(work).finally(() => {
      isBusy = false
    })
  }
  const check = async (path: string) =>
    checkBackupAside(
      { path, binary: await binary(path), namespace, credentials: undefined },
      log,
      closing.signal,
    )

  /** @returns whether the node's data is good enough to start with. */
  const copyNode = async (name: string, path: string): Promise<boolean> => {
    try {
      await snapshotNode(dataDir, name, path, { binary: await binary(dataDir), namespace, log })
      return true
    } catch (error) {
      log.warn(
        { 'event.action': 'node-damaged', 'service.node.name': name, err: error },
        'the data of a node does not start',
      )
      return false
    }
  }

  /** Prepares the data that replaces the nodes at the terminal's next start. */
  const prepare = async ({ path, name, takenAt, revision }: Source): Promise<void> => {
    const till = await terminalId()
    await prepareReplacement(path, {
      dataDir,
      binary: await binary(path),
      revision,
      at: new Date(clock.now()),
      log,
      // A folder that no till has used yet has no audit trail to write to.
      owed: aside =>
        till &&
        restoredStep(
          { at: instantOf(clock), by: till, terminalId: till, takenAt, aside, recovers: true },
          { name, revision },
        ),
    })
  }

  return {
    nodes: () =>
      told(async () => {
        const orderIds = (await lastSales()).map(({ orderId }) => orderId)
        const copies = await nodeCopies(dataDir, orderIds)
        return copies.map(({ name, data, end, lacks }) => ({
          name,
          data,
          lacks,
          writtenAt: end?.writtenAt.toISOString(),
        }))
      }),

    backups: (folder = defaultFolder) =>
      told(async () => {
        await requireAnswer(folder)
        // The default folder does not exist before the first backup. A folder that the user typed must exist.
        if (folder !== defaultFolder)
          await stat(folder).catch((error: unknown) => Promise.reject(fileFailure(folder, error)))
        const sales = await lastSales()
        const backups = (await listBackups(folder)).map(backup => ({
          ...backup,
          later: sales.filter(({ at }) => at > backup.takenAt).length,
        }))
        return { folder, backups }
      }),

    beginAnew: () => alone(async () => void (await options.putHouseAside())),

    rebuild: () =>
      alone(async () => {
        const copies = await temporaryFolder()
        try {
          for (const { name } of await nodeCopies(dataDir)) {
            const path = join(copies, `${name}.db`)
            if (!(await copyNode(name, path))) continue
            const { violations, revision } = await check(path)
            if (violations === 0) return await prepare({ path, name, takenAt: instantOf(clock), revision })
          }
        } finally {
          await rm(copies, { recursive: true, force: true })
        }
        throw new BackupFailure('damaged', coded.backup.allNodesDamaged())
      }),

    restore: (folder, name) =>
      alone(async () => {
        await requireAnswer(folder)
        const backup = (await listBackups(folder)).find(one => one.name === name)
        if (!backup) throw new Refusal('NOT_FOUND', { what: 'backup', id: name })
        const path = join(folder, name)
        await requireReadable(path)
        const { revision } = backup.found ?? (await check(path))
        await prepare({ path, name, takenAt: backup.takenAt, revision })
      }),

    leave: expectIdle,
    close: () => closing.abort(),
  }
}
