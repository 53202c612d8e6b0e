import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { coded } from '#shared/languages/coded'
import { keptIn, lastTillFolder } from '../../cluster/data-folder'
import { saveSnapshot } from '../../cluster/etcd/backup/snapshot-file'
import type { Connection } from '../../cluster/etcd/model'
import { mkdir, rm } from '../../platform/os/file-system'
import type { StatusBoard } from '../../terminal/status'
import type { AppOptions } from './options'

/** One backup for an update, and one for its rollback. */
const backupsKept = 2

/**
 * Backs up the till's own cluster before a different version of the application writes to it. If the backup fails, the
 * till sells anyway and retries the backup at its next start.
 */
export async function backUpBeforeUpdate(
  connection: Connection,
  { dataDir, folder: usual, version, status, log }: AppOptions & { status: StatusBoard },
): Promise<void> {
  const { lastVersion } = keptIn(dataDir)
  if ((await lastVersion.read()) === version) return
  try {
    if (await keptIn(join(dataDir, await lastTillFolder(dataDir, usual))).terminalId.read()) {
      status.starting(coded.start.backingUp(version))
      const folder = join(dataDir, 'updates')
      await mkdir(folder, { recursive: true, mode: 0o700 })
      await saveSnapshot(connection, join(folder, `before-${version}.db`))
      await removeOldest(folder)
    }
    await lastVersion.write(version)
  } catch (error) {
    log.error({ 'event.action': 'update-backup-failed', err: error }, 'could not back up before an update')
  }
}

async function removeOldest(folder: string): Promise<void> {
  const paths = (await readdir(folder))
    .filter(name => /^before-.*\.db$/.test(name))
    .map(name => join(folder, name))
  const backups = await Promise.all(paths.map(async path => ({ path, atMs: (await stat(path)).mtimeMs })))
  for (const { path } of backups.sort((a, b) => b.atMs - a.atMs).slice(backupsKept)) await rm(path)
}
