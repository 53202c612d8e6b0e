import { join } from 'node:path'
import { encryptedSuffix } from '#shared/backups/stick'
import { newId } from '#shared/base/ids'
import { coded } from '#shared/languages/coded'
import type { BackupToTest } from '#shared/training/contract'
import { asTester } from '#shared/training/trainee'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { BackupFailure } from '../../../cluster/etcd/backup/failure'
import type { ThrowAwayOptions } from '../../../cluster/etcd/backup/throw-away'
import { withRestored } from '../../../cluster/etcd/backup/try-out'
import { obtainEtcd } from '../../../cluster/etcd/local'
import type { Connection } from '../../../cluster/etcd/model'
import { defaultNamespace } from '../../../data/keyspace'
import { instantOf, systemClock } from '../../../platform/clock'
import { requireReadable } from '../../../services/backups/folder-answers'
import { findBackup } from '../../../services/backups/restoring/files'
import { isAnotherVenue, marksIn, readVenueMarks } from '../../../services/backups/restoring/identity'
import { decryptInto } from '../../../services/backups/stick/encrypted-file'
import { keysOfCopy } from '../../../services/training/copy'
import { detachFromVenue } from '../../../services/training/detach'
import { Running } from '../../../terminal/running'
import { startCapabilities } from '../../../terminal/start'
import { createStatusBoard } from '../../../terminal/status'
import { createVenueClock } from '../../../terminal/venue-clock'
import { floors } from '../../capabilities'
import type { TestOrigin } from '../../router'
import type { AppOptions } from '../options'
import { joinCopy } from './join-copy'
import type { OpenCopy } from './keep-copy'

export interface TestCopy extends OpenCopy {
  readonly takenAt: string
  /** A session in the copy, if the backup is of the admin's own venue and contains their account. */
  readonly token: string | undefined
}

/**
 * Opens a backup as a second terminal. Everything that it writes is in `dataDir`, including a decrypted backup. None of
 * its services has access to the real venue.
 * @throws BackupFailure, LocalClusterFailure, EnrolmentFailure, Refusal `NOT_FOUND`
 */
export async function startTestCopy(
  { key = '', ...chosen }: BackupToTest,
  { real, admin }: TestOrigin,
  options: AppOptions,
  signal: AbortSignal,
): Promise<TestCopy> {
  const { dataDir, version } = options
  const clock = real?.clock ?? createVenueClock(options.clock ?? systemClock)
  const { namespace = defaultNamespace, credentials } = real?.connection.access ?? options
  const log = options.log.child({ 'labels.training': true })
  const { takenAt } = await findBackup(chosen)
  const file = join(chosen.folder, chosen.name)
  await requireReadable(file)
  const isEncrypted = file.endsWith(encryptedSuffix)
  const path = isEncrypted ? join(dataDir, (await decryptInto(dataDir, file, key)).name) : file
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), data: path, log })
  const running = new Running()
  try {
    const connection = await restored(path, { binary, namespace, credentials, folder: dataDir, log }, running)
    const venue = await readVenueMarks(connection)
    const own = keysOfCopy({ copiedAt: instantOf(clock), isBackup: true }, real)
    await detachFromVenue(connection, venue.tills, own)

    const { endpoints } = connection
    const cluster = { runBy: 'others', endpoints, nameOf: String } as const
    const status = running.add(createStatusBoard(clock))
    const parts = { ...connection.access, dataDir, version, log, clock, cluster, status, signal }
    const services = await startCapabilities(floors, 'test-copy', await joinCopy(parts, running))
    if (services.welcome().empty) throw new BackupFailure('failed', coded.backup.noUsers())

    const isOwnVenue = real && !isAnotherVenue(venue, marksIn(real.replica))
    const account = isOwnVenue && admin ? services.replica.state.staff.get(admin) : undefined
    const session =
      account?.state === 'active' ? await services.users.admit(account.username, account.role) : undefined
    return {
      id: newId(),
      status,
      services,
      limit: asTester,
      hasOwnUsers: true,
      takenAt,
      token: session?.token,
      close: () => running.close(),
    }
  } catch (error) {
    await running.close()
    throw error
  }
}

/** Keeps a temporary node with the backup's data running until `running` closes. */
const restored = (path: string, options: ThrowAwayOptions, running: Running) =>
  new Promise<Connection>((resolve, reject) => {
    const stopped = withRestored(path, options, connection => {
      return new Promise<void>(stop => {
        running.atEnd(() => {
          stop()
          return stopped
        })
        resolve(connection)
      })
    }).catch(reject)
  })
