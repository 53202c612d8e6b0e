import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { coded } from '#shared/languages/coded'
import { readJsonFile } from '../../platform/files/json-file'
import { hasEnded, identifySelf, type ProcessIdentity } from '../../platform/os/processes'
import { ClaimFiles } from './claim-files'
import { DataFolderFailure, dataFolderFailure } from './failure'
import { type RunRecord, readRunning, removeRunRecord, writeRunRecord } from './run-record'

/**
 * Without a version check, a till would mistake a newer format of these files for corruption. It would then replace the
 * files, or advise the user to replace them.
 */
const irreplaceable = ['terminal.json', 'cluster.json', 'access.json', 'invited.json', 'ticket-key.json']
const newer = z.object({ v: z.number().gt(1) })

/** @throws DataFolderFailure if a newer release has written the folder in a format that this release does not support */
async function refuseNewerFolder(dataDir: string): Promise<void> {
  for (const name of irreplaceable)
    if (await readJsonFile(join(dataDir, name), newer).catch(() => undefined))
      throw new DataFolderFailure(coded.start.writtenByNewer(join(dataDir, name)))
}

export {
  accessBeforeRestore,
  accessInUse,
  putAccessAside,
  readAccess,
  removeAccess,
  writeAccess,
} from './access-record'
export { DataFolderFailure, dataFolderFailure, startFailure } from './failure'
export { hadVenue } from './had-venue'
export { keptIn } from './kept'
export { defaultCacheDir, defaultDataDir, versionsDir } from './locations'
export { putVenueAside } from './put-aside'
export { type RunRecord, readRunning } from './run-record'
export { fileSecrets, type SecretStore, unseal } from './secrets'
export { clusterFolder, hostedFolders, lastTillFolder } from './till-folder'

/** The folder belongs to this process until `release` is called or the process exits. */
export interface OwnedFolder {
  /** Writes this process's addresses to `run.json`, where later launches look for them. */
  publish(
    where: Pick<
      RunRecord,
      'address' | 'control' | 'endpoints' | 'namespace' | 'isWindow' | 'isEnding' | 'isLoadingDemo'
    >,
  ): Promise<void>
  release(): Promise<void>
}

export type ClaimOutcome = { outcome: 'owned'; folder: OwnedFolder } | TakenFolder

/** Another process owns the folder. */
export interface TakenFolder {
  outcome: 'taken'
  holder: ProcessIdentity
  /**
   * Resolves with the holder's record once the holder has published its address (and its endpoints, if `wanted` asks for
   * them). Resolves with `ended` if the holder exits, or with `silent` after `withinMs`. If the holder is shutting down,
   * waits for it to exit.
   */
  found(withinMs: number, wanted?: 'address' | 'endpoints'): Promise<RunRecord | 'ended' | 'silent'>
}

/**
 * Claims a data folder for this process, creating the folder if necessary. If several processes try concurrently, exactly
 * one wins. A claim is ignored if its process has exited for any reason.
 *
 * @throws DataFolderFailure with a user-facing message if the folder cannot be used
 */
export async function claimDataFolder(dataDir: string, host: RunRecord['host']): Promise<ClaimOutcome> {
  await refuseNewerFolder(dataDir)
  try {
    return await claim(dataDir, host)
  } catch (error) {
    throw dataFolderFailure(dataDir, error)
  }
}

async function claim(dataDir: string, host: RunRecord['host']): Promise<ClaimOutcome> {
  const self = await identifySelf()
  const claims = await ClaimFiles.in(dataDir)
  for (;;) {
    const before = await claims.highest()
    if (before?.holder && !(await hasEnded(before.holder))) return taken(dataDir, before.holder)
    const number = (before?.number ?? 0) + 1
    if (await claims.take(number, self)) {
      const folder = await ownedFolder(dataDir, host, self, () => claims.giveBack(number))
      return { outcome: 'owned', folder }
    }
  }
}

async function ownedFolder(
  dataDir: string,
  host: RunRecord['host'],
  self: ProcessIdentity,
  giveBack: () => Promise<void>,
): Promise<OwnedFolder> {
  let record: RunRecord = { v: 1, ...self, host }
  let written = writeRunRecord(dataDir, record)
  await written
  return {
    publish(where) {
      record = { ...record, ...where }
      // Serialise the writes, because with concurrent writes the older one might finish last.
      written = written.catch(() => {}).then(() => writeRunRecord(dataDir, record))
      return written
    },
    async release() {
      await written.catch(() => {})
      await removeRunRecord(dataDir)
      // This write fails on a full disk, in which case the claim lasts until this process exits.
      await giveBack().catch(() => {})
    },
  }
}

function taken(dataDir: string, holder: ProcessIdentity): TakenFolder {
  return {
    outcome: 'taken',
    holder,
    async found(withinMs, wanted = 'address') {
      const deadline = performance.now() + withinMs
      while (performance.now() < deadline) {
        if (await hasEnded(holder)) return 'ended'
        const record = await readRunning(dataDir)
        const ofHolder = record?.pid === holder.pid && record.startedAt === holder.startedAt
        if (ofHolder && !record.isEnding && (record.host === 'desktop' || (record.address && record[wanted])))
          return record
        await delay(50)
      }
      return 'silent'
    },
  }
}
