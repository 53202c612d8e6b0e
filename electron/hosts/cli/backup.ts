import { existsSync } from 'node:fs'
import { stat } from 'node:fs/promises'
import { englishOf } from '#shared/languages/coded'
import { checkBackup } from '../../checks/audit/check-backup'
import { givingWay } from '../../checks/audit/giving-way'
import { defaultCacheDir } from '../../cluster/data-folder'
import { saveSnapshot } from '../../cluster/etcd/backup/snapshot-file'
import { obtainEtcd } from '../../cluster/etcd/local'
import { reportBackup } from './audit/report'
import { withCluster } from './cluster-access'
import type { CliCommand } from './command'
import { checkTarget, fileOf } from './file-argument'
import { progressLines } from './progress'

/** `cli backup FILE`: saves the whole cluster to one file and verifies that file. */
export const backupCommand: CliCommand = {
  usage: 'FILE',
  help: `Saves the whole cluster to FILE, then verifies the backup by restoring it to a temporary cluster and auditing it. Sales
can continue meanwhile. An existing FILE is only replaced once the new one is complete. The exit status is 0 only if the
backup can be restored and passes every check.

With --json the last line is {"ok","revision","keys","bytes"}.`,
  options: {},

  async run(invocation) {
    const { io } = invocation
    const path = fileOf('backup', invocation)
    checkTarget(path)
    return withCluster(invocation, async (connection, log) => {
      if (existsSync(path)) io.err(`Replacing ${path}.`)
      await saveSnapshot(connection, path)
      io.err('Verifying the backup by restoring it to a temporary cluster')
      const binary = await obtainEtcd({
        cacheDir: defaultCacheDir(),
        data: path,
        log,
        onProgress: step => io.err(englishOf(step)),
      })
      const { namespace, credentials } = connection.access
      const checked = await checkBackup({ path, binary, namespace, credentials, isNew: true }, log, {
        giveWay: givingWay(connection),
        onProgress: progressLines(io, 'Verifying'),
      })
      // Verification rewrites the file if the venue has erased a customer, so read the size afterwards.
      const { size: bytes } = await stat(path)
      io.err(`Wrote ${(bytes / 1e6).toFixed(1)} MB to ${path}.`)
      return reportBackup(invocation, checked, { revision: checked.revision, keys: checked.keys, bytes })
    })
  },
}
