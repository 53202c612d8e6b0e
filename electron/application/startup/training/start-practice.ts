import { newId } from '#shared/base/ids'
import { exercisesFor } from '#shared/training/exercises'
import { practicePin } from '#shared/training/trainee'
import { keptIn } from '../../../cluster/data-folder'
import { writeAll } from '../../../cluster/etcd/bulk'
import { watchHealth } from '../../../cluster/etcd/health'
import { defaultNamespace as namespace } from '../../../data/keyspace'
import { mkdir } from '../../../platform/os/file-system'
import { copyOfVenue, offeredIn, performancesToCopy, trainingTill } from '../../../services/training/copy'
import { keepSheets } from '../../../services/training/sheets'
import { admitTrainee } from '../../../services/training/staff'
import { hashPassword } from '../../../services/users/passwords'
import { Running } from '../../../terminal/running'
import { startCapabilities } from '../../../terminal/start'
import { createStatusBoard } from '../../../terminal/status'
import { floors, type Services } from '../../capabilities'
import type { Practice } from '../../router'
import { findCluster, loadClient } from '../find-cluster'
import { joinCluster } from '../join-cluster'
import { openAccess } from '../open-access'
import type { AppOptions } from '../options'

export interface OpenPractice extends Practice {
  readonly id: string
  /** Adds a real staff member to the copy. */
  admit(username: string): Promise<void>
  close(): Promise<void>
}

/**
 * Starts a second terminal in `dataDir` with the training capabilities. It runs on its own etcd node, which holds a copy
 * of the venue. None of its services has access to `real`.
 * @returns undefined if the venue has nothing on sale
 */
export async function startPractice(
  real: Pick<Services, 'connection' | 'replica' | 'clock' | 'terminalId'>,
  { dataDir, version, log: realLog }: AppOptions,
  signal: AbortSignal,
): Promise<OpenPractice | undefined> {
  const { clock } = real
  const performances = performancesToCopy(real.replica.state, clock.now())
  if (performances.length === 0) return undefined
  const entries = await copyOfVenue(real, performances)

  const log = realLog.child({ 'labels.training': true })
  const own = { dataDir, version, log, clock, nodes: 1 } as const
  const running = new Running()
  try {
    await mkdir(dataDir, { recursive: true, mode: 0o700 })
    const status = running.add(createStatusBoard(clock))
    const cluster = await findCluster(own, status, running)
    const { connect } = await loadClient()
    const connection = running.add(connect({ endpoints: cluster.endpoints, namespace, seed: dataDir, log }))
    await writeAll({ connection, entries, signal })
    await keptIn(dataDir).terminalId.write(trainingTill)
    await keptIn(dataDir).lastVersion.write(version)

    const access = running.add(openAccess(own, () => undefined))
    const terminal = await joinCluster({ ...own, cluster, status, access, signal }, running)
    const { replica, terminalId } = terminal
    const services = await startCapabilities(floors, 'training', terminal)
    const health = running.add(watchHealth({ connection: terminal.connection, nameOf: cluster.nameOf }))
    status.attach({ health, replica, terminalId })
    const pinHash = await hashPassword(practicePin)
    return {
      id: newId(),
      status,
      services,
      sheetOf: keepSheets(exercisesFor(offeredIn(replica.state, clock.now())), services),
      admit: trainee => admitTrainee(terminal, real.replica.state.staff, { trainee, pinHash }),
      close: () => running.close(),
    }
  } catch (error) {
    await running.close()
    throw error
  }
}
