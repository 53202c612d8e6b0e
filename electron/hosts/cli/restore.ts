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
import { expectNotRunning } from '../../services/backups/restoring/running-elsewhere'
import { decryptInto } from '../../services/backups/stick/encrypted-file'
import { createAuditLog } from '../../terminal/audit-log'
import { reportBackup } from './audit/report'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure, type Invocation } from './command'
import { hasStarted, topologyWhen, withNodeAgent } from './computers/with-node-agent'
import { fileOf } from './file-argument'
import { progressLines } from './progress'

/** `cli restore FILE`: rebuilds a data folder's own cluster from a backup. */
export const restoreCommand: CliCommand = {
  usage: 'FILE [--stick-key DIGITS] [--even-if-running]',
  help: `Rebuilds the data folder's embedded cluster from FILE, a backup made by the \`backup\` command, the application or etcdctl.
If the folder has no cluster, one is created. Changes made after the backup are recovered when the tills start. The previous
data is never deleted: it is moved to the folder shown in the output, and put back if the restored cluster fails to start.
The exit status is 0 only if the restored data passes every check.

Close the application that uses the folder first. Afterwards, start the existing tills before any new ones, so that each
keeps its number.

If this till used another computer's cluster, it runs the restored cluster itself from then on, and keeps its number and
journals. If the computer that used to host the venue returns, an admin chooses between the two (see second-cluster).

On a computer that does not store the venue's data, the command first listens for the venue on the local network, and refuses
while it is running, because two clusters could sell the same seats.

  --stick-key DIGITS   the encryption key of a backup from a USB drive
  --even-if-running    restore anyway; an admin must then choose which cluster to keep

With --json the last line is {"ok","revision","keys","bytes"}, which describes the backup.`,
  options: { 'stick-key': { type: 'string' }, 'even-if-running': { type: 'boolean' } },

  async run(invocation) {
    const { flags, io } = invocation
    const given = fileOf('restore', invocation)
    if (flags.endpoints.length > 0)
      throw new CommandFailure(
        'This command only restores a data folder’s embedded cluster. For an external cluster, see ' +
          '“Disaster recovery” on etcd.io, or the Backups page of a till that uses it.',
        2,
      )
    const path = await decrypted(given, invocation)
    const bytes = await checkSnapshot(path)
    const { dataDir } = flags
    const saved = await readAccess(dataDir)
    const { revision, keys, aside } = await prepare(path, invocation)
    const audited = await withCluster({ ...invocation, isOwn: !saved?.keeper }, async (connection, log) => {
      if (aside !== undefined && !existsSync(aside))
        throw new CommandFailure('The restored cluster failed to start. Nothing was changed.')
      if (saved && !saved.keeper)
        io.err(
          `This till now hosts the venue itself. Keep the old cluster (${saved.endpoints.join(', ')}) switched off, or both ` +
            `will sell the same seats. Its connection settings are saved in ${await putAccessAside(dataDir)}`,
        )
      const folder = saved?.keeper && saved.folder
      const terminalId = await keptIn(
        await chooseOwnDir(connection, { dataDir, folder, log }),
      ).terminalId.read()
      io.err(`In the restored venue, this computer is ${terminalId ?? 'a new till'}.`)
      // If changes will be replayed from journals, the till's audit trail must stay unchanged until then. In that case
      // the till records the restore itself when it starts.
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
      `--stick-key is required for files that end in ${encryptedSuffix}, and cannot be used with other files.`,
      2,
    )
  if (key === undefined) return path
  const { folder, name } = await decryptInto(join(flags.dataDir, 'backups'), path, String(key))
  return join(folder, name)
}

/** Verifies the backup, and prepares it to replace the cluster's data at the next start. */
async function prepare(path: string, { flags, values, io }: Invocation) {
  const { dataDir, namespace = defaultNamespace, credentials } = flags
  const log = pino({ level: 'error' }, pino.destination(2))
  const claim = await claimDataFolder(dataDir, 'browser')
  if (claim.outcome === 'taken')
    throw new CommandFailure(
      `The application is running with ${dataDir}. Restore the backup from its Backups page, or close it first.`,
    )
  try {
    const binary = await obtainEtcd({
      cacheDir: defaultCacheDir(),
      data: path,
      log,
      onProgress: step => io.err(englishOf(step)),
    })
    io.err('Verifying the backup first by restoring it to a temporary cluster')
    const checked = await checkBackup({ path, binary, namespace, credentials }, log, {
      onProgress: progressLines(io, 'Verifying'),
    })
    const saved = await readAccess(dataDir)
    const lastDir = join(dataDir, await lastTillFolder(dataDir, saved?.folder))
    const isOwnVenue = await belongsTo(checked.house, lastDir, log)
    const isInPlace = isOwnVenue && (!saved || saved.keeper !== undefined)
    if (!isInPlace && !values['even-if-running'])
      await expectNotRunning(checked.house, log).catch((cause: Error) => {
        throw new CommandFailure(`${cause.message} To restore anyway, add --even-if-running.`, 1, { cause })
      })
    if (isOwnVenue === false)
      io.err(
        `This backup belongs to a different venue from the one in the data folder: ${checked.house.name ?? 'it has no name'}.`,
      )
    io.err('Restoring it to this data folder')
    const at = new Date()
    const takenAt = (await stat(path)).mtime.toISOString()
    const { revision } = checked
    const owed = (aside?: string) =>
      restoredStep({ at: at.toISOString(), takenAt, aside }, { name: basename(path), revision })
    const aside = await withNodeAgent(dataDir, async nodeAgent => {
      if (!nodeAgent) return prepareReplacement(path, { dataDir, binary, revision, at, log, owed })
      // The node agent needs the cluster's current generation before it can start a later one.
      await topologyWhen(nodeAgent, hasStarted)
      await restoreAt(nodeAgent, { path: resolve(path), owed: owed() })
      return undefined
    })
    if (aside) io.err(`The previous data is saved in ${aside}`)
    return { ...checked, aside }
  } finally {
    await claim.folder.release()
  }
}
