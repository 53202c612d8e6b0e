import { existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import pino from 'pino'
import { encryptedSuffix } from '#shared/backups/stick'
import { englishOf } from '#shared/languages/coded'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { checkBackup } from '../../checks/audit/check-backup'
import {
  claimDataFolder,
  defaultCacheDir,
  keptIn,
  lastTillFolder,
  putAccessAside,
  readAccess,
} from '../../cluster/data-folder'
import { prepareReplacement } from '../../cluster/etcd/backup/replace-cluster'
import { checkSnapshot } from '../../cluster/etcd/backup/snapshot-file'
import { obtainEtcd } from '../../cluster/etcd/local'
import { defaultNamespace, restoreEpochKey } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { restoredStep, tellRestored } from '../../services/backups/restored-step'
import { restoreAt } from '../../services/backups/restoring/at-node-agent'
import { belongsTo, chooseOwnDir } from '../../services/backups/restoring/identity'
import { decryptInto } from '../../services/backups/stick/encrypted-file'
import { createAuditLog } from '../../terminal/audit-log'
import { reportBackup } from './audit/report'
import { withCluster } from './cluster-access'
import { type Command, CommandFailure, type Invocation } from './command'
import { hasStarted, topologyWhen, withNodeAgent } from './computers/with-node-agent'
import { fileOf } from './file-argument'
import { progressLines } from './progress'

/** `cli restore FILE`: rebuilds a data folder's own cluster from a backup. */
export const restoreCommand: Command = {
  usage: 'FILE [--stick-key DIGITS]',
  help: `Rebuilds the embedded cluster of the data folder from FILE, which \`cli backup\`, the application or etcdctl wrote. A folder
without a cluster gets one. What was done after the backup comes back when the tills start. The previous data is moved aside,
never deleted: the output says where. If the restored cluster does not start, the previous data is put back. Close the
application that uses the folder first. Afterwards, start the existing tills before any new one, so that each keeps its
number. The exit status is 0 only if the restored data passes every rule.

A till that used another computer's cluster runs the restored one itself from then on, and keeps its number and journals.
The computer that had the house joins this one when it hears of that.

  --stick-key DIGITS   opens an encrypted backup from a stick

With --json the last line is {"ok","revision","keys","bytes"}, of the backup.`,
  options: { 'stick-key': { type: 'string' } },

  async run(invocation) {
    const { flags, io } = invocation
    const given = fileOf('restore', invocation)
    if (flags.endpoints.length > 0)
      throw new CommandFailure(
        'This command restores only the embedded cluster of a data folder. For a cluster on its own computers, see ' +
          'etcd.io, “Disaster recovery”, or the page “Backups” of a terminal that uses it.',
        2,
      )
    const path = await decrypted(given, invocation)
    const bytes = await checkSnapshot(path)
    const { dataDir } = flags
    const saved = await readAccess(dataDir)
    const { revision, keys, aside } = await prepare(path, invocation)
    const audited = await withCluster({ ...invocation, isOwn: !saved?.keeper }, async (connection, log) => {
      if (aside !== undefined && !existsSync(aside))
        throw new CommandFailure('The restored cluster does not start. Nothing was changed.')
      if (saved && !saved.keeper)
        io.err(
          `This till now runs the house itself. Keep the former cluster (${saved.endpoints.join(', ')}) switched off, or both ` +
            `will sell the same places. The access to it is kept in ${await putAccessAside(dataDir)}`,
        )
      const folder = saved?.keeper && saved.folder
      const terminalId = await keptIn(
        await chooseOwnDir(connection, { dataDir, folder, log }),
      ).terminalId.read()
      io.err(`In the restored house this computer is ${terminalId ?? 'a new till'}.`)
      // Where journals bring changes back, the till's trail must first go on as it did. Its start records the restore.
      if (terminalId && !(await connection.get(restoreEpochKey)))
        await tellRestored(
          dataDir,
          createAuditLog({ connection, terminalId, clock: systemClock }),
          terminalId,
        )
      return auditKeyspace(connection)
    })
    return reportBackup(invocation, audited, { revision, keys, bytes })
  },
}

async function decrypted(path: string, { values, flags }: Invocation): Promise<string> {
  const key = values['stick-key']
  if (path.endsWith(encryptedSuffix) !== (key !== undefined))
    throw new CommandFailure(
      `A file that ends in ${encryptedSuffix} needs --stick-key, and no other takes it.`,
      2,
    )
  if (key === undefined) return path
  const { folder, name } = await decryptInto(join(flags.dataDir, 'backups'), path, String(key))
  return join(folder, name)
}

/** Verifies the backup, and prepares it to replace the cluster's data at the next start. */
async function prepare(path: string, { flags, io }: Pick<Invocation, 'flags' | 'io'>) {
  const { dataDir, namespace = defaultNamespace, credentials } = flags
  const log = pino({ level: 'error' }, pino.destination(2))
  const claim = await claimDataFolder(dataDir, 'browser')
  if (claim.outcome === 'taken')
    throw new CommandFailure(
      `The application is running on ${dataDir}. Restore the backup on its Backups page, or close it first.`,
    )
  try {
    const binary = await obtainEtcd({
      cacheDir: defaultCacheDir(),
      data: path,
      log,
      onProgress: step => io.err(englishOf(step)),
    })
    io.err('Restoring it to a temporary cluster first, to verify it')
    const checked = await checkBackup({ path, binary, namespace, credentials }, log, {
      onProgress: progressLines(io, 'Verifying'),
    })
    const lastDir = join(dataDir, await lastTillFolder(dataDir, (await readAccess(dataDir))?.folder))
    if ((await belongsTo(checked.house, lastDir, log)) === false)
      io.err(
        `This backup is of another house than the data folder's: ${checked.house.name ?? 'it has no name'}.`,
      )
    io.err('Restoring it to this data folder')
    const at = new Date()
    const takenAt = (await stat(path)).mtime.toISOString()
    const { revision } = checked
    const owed = (aside?: string) =>
      restoredStep({ at: at.toISOString(), takenAt, aside }, { name: basename(path), revision })
    const aside = await withNodeAgent(dataDir, async nodeAgent => {
      if (!nodeAgent) return prepareReplacement(path, { dataDir, binary, revision, at, log, owed })
      // It must have heard the venue's generation, to begin a later one.
      await topologyWhen(nodeAgent, hasStarted)
      await restoreAt(nodeAgent, { path: resolve(path), owed: owed() })
      return undefined
    })
    if (aside) io.err(`The previous data is kept in ${aside}`)
    return { ...checked, aside }
  } finally {
    await claim.folder.release()
  }
}
