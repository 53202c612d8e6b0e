import { join } from 'node:path'
import type { Backup } from '#shared/backups/contract'
import type { NodeCopy } from '#shared/backups/rescue-contract'
import type { RestorePreview } from '#shared/backups/restoring'
import { Refusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import { checkBackupAside } from '../../checks/audit/checker-process'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import { snapshotNode } from '../../cluster/etcd/backup/node-copy'
import { prepareReplacement } from '../../cluster/etcd/backup/replace-cluster'
import { temporaryFolder } from '../../cluster/etcd/backup/throw-away'
import { type EtcdBinary, nodeCopies } from '../../cluster/etcd/local'
import { nodeDataPath } from '../../cluster/etcd/local/node-arguments'
import type { NodeAgent } from '../../cluster/node-agent'
import { type Clock, instantOf } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import { rm } from '../../platform/os/file-system'
import { restoredStep } from './restored-step'
import { restoreAt } from './restoring/at-node-agent'
import {
  type BackupFolderListing,
  backupsAt,
  type ChosenBackup,
  checkingOnce,
  findBackup,
  orRefused,
  type RestoreRequest,
} from './restoring/files'
import { previewOf } from './restoring/preview'
import { expectNotRunning } from './restoring/running-elsewhere'
import { decryptInto } from './stick/encrypted-file'

/** The steps of a guided restore. Each can throw the refusal `RESCUE_FAILED`. */
export interface Restorer {
  /** The backups at a path, newest first. Defaults to the till's backup folder. */
  backups(path: string | undefined): Promise<BackupFolderListing>
  decrypt(chosen: ChosenBackup, key: string): Promise<{ folder: string; name: string }>
  preview(chosen: ChosenBackup): Promise<RestorePreview>
  /** Recreates all nodes from a backup. @throws Refusal `CLUSTER_BUSY`, `NOT_FOUND` */
  restore(chosen: ChosenBackup, request: RestoreRequest): Promise<void>
}

/** Recovery for a till whose own nodes fail to start. In that state, sign-in is impossible and no other page works. */
export interface Rescue extends Restorer {
  /** The state of each node's data, most complete first. @throws Refusal `RESCUE_FAILED` */
  nodes(): Promise<NodeCopy[]>
  /** Rebuilds all nodes from the intact node with the most data. @throws Refusal `RESCUE_FAILED`, `CLUSTER_BUSY` */
  rebuild(): Promise<void>
  /** Starts an empty venue and sets the old one aside. @throws Refusal `RESCUE_FAILED`, `CLUSTER_BUSY` */
  beginAnew(): Promise<void>
  /** Checks that no rescue is running. @throws Refusal `CLUSTER_BUSY` */
  leave(): void
  close(): void
}

/** A sale made by this till, as recorded in its journal. */
export interface SaleMade {
  orderId: string
  at: string
}

type RescueSource = Pick<Backup, 'name' | 'takenAt'> & { path: string; revision: number }

export interface RescueOptions {
  dataDir: string
  /** The subfolder specified in the till's connection settings. */
  folder?: string | undefined
  /** If the venue's computers form the cluster, the node agent restores immediately. */
  nodeAgent?(): NodeAgent | undefined
  /** Called when the next start would run the restored venue on this computer's own nodes. */
  onPrepared?(): Promise<unknown>
  defaultFolder: string
  namespace: string
  /** This till's most recent sales, oldest first. */
  lastSales(): Promise<SaleMade[]>
  putVenueAside(): Promise<unknown>
  /** Returns an etcd binary that can open this backup or data folder. */
  binary(data: string): Promise<EtcdBinary>
  clock: Clock
  log: Log
}

export function createRescue(options: RescueOptions): Rescue {
  const { dataDir, defaultFolder, namespace, lastSales, binary, clock, log } = options
  const closing = new AbortController()
  let isBusy = false

  const told = <T>(work: () => Promise<T>) => orRefused(log, 'rescue the cluster', work)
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
  const checkChosen = checkingOnce(check)

  /** @returns whether the node's data is good enough to start a node from */
  const copyNode = async (name: string, path: string): Promise<boolean> => {
    try {
      await snapshotNode(nodeDataPath(join(dataDir, 'etcd', name)), path, {
        binary: await binary(dataDir),
        log,
      })
      return true
    } catch (error) {
      log.warn(
        { 'event.action': 'node-damaged', 'service.node.name': name, err: error },
        'a node failed to start from its data',
      )
      return false
    }
  }

  /** Prepares the data that will replace the nodes' data when the terminal next starts. */
  const prepare = async (
    { path, name, takenAt, revision }: RescueSource,
    restoreId?: string,
  ): Promise<void> => {
    const owed = (aside?: string) =>
      restoredStep({ at: instantOf(clock), takenAt, aside, restoreId, recovers: true }, { name, revision })
    const nodeAgent = options.nodeAgent?.()
    if (nodeAgent) return restoreAt(nodeAgent, { path, owed: owed() })
    await prepareReplacement(path, {
      dataDir,
      binary: await binary(path),
      revision,
      at: new Date(clock.now()),
      log,
      owed,
    })
    await options.onPrepared?.()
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

    backups: path => told(() => backupsAt(path, defaultFolder)),

    decrypt: ({ folder, name }, key) => told(() => decryptInto(defaultFolder, join(folder, name), key)),

    preview: chosen => told(async () => previewOf(await checkChosen(chosen), options)),

    beginAnew: () => alone(async () => void (await options.putVenueAside())),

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

    restore: (chosen, { restoreId, evenIfRunning }) =>
      alone(async () => {
        const { name, takenAt } = await findBackup(chosen)
        const { revision, house } = await checkChosen(chosen)
        if (!evenIfRunning) await expectNotRunning(house, log)
        await prepare({ path: join(chosen.folder, name), name, takenAt, revision }, restoreId)
      }),

    leave: expectIdle,
    close: () => closing.abort(),
  }
}
