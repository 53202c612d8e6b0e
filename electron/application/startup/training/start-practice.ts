import { newId } from '#shared/base/ids'
import { exercisesFor } from '#shared/training/exercises'
import { asTrainee, practicePin } from '#shared/training/trainee'
import { type BulkEntry, writeAll } from '../../../cluster/etcd/bulk'
import { defaultNamespace as namespace } from '../../../data/keyspace'
import { mkdir } from '../../../platform/os/file-system'
import { copyOfVenue, offeredIn, performancesToCopy } from '../../../services/training/copy'
import { keepSheets } from '../../../services/training/sheets'
import { admitTrainee } from '../../../services/training/staff'
import { hashPassword } from '../../../services/users/passwords'
import { Running } from '../../../terminal/running'
import { startCapabilities } from '../../../terminal/start'
import { createStatusBoard } from '../../../terminal/status'
import { floors, type Services } from '../../capabilities'
import { findCluster, loadClient } from '../find-cluster'
import type { TerminalOptions } from '../join-cluster'
import type { AppOptions } from '../options'
import { joinCopy } from './join-copy'
import type { OpenCopy } from './keep-copy'

export interface OpenPractice extends OpenCopy {
  /** Adds a real staff member to the copy. */
  admit(username: string): Promise<void>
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
  const running = new Running()
  try {
    await mkdir(dataDir, { recursive: true, mode: 0o700 })
    const { terminal, status } = await startCopy({ dataDir, version, log, clock, signal }, entries, running)
    const services = await startCapabilities(floors, 'training', terminal)
    const pinHash = await hashPassword(practicePin)
    return {
      id: newId(),
      status,
      services,
      limit: asTrainee,
      sheetOf: keepSheets(exercisesFor(offeredIn(terminal.replica.state, clock.now())), services),
      admit: trainee => admitTrainee(terminal, real.replica.state.staff, { trainee, pinHash }),
      close: () => running.close(),
    }
  } catch (error) {
    await running.close()
    throw error
  }
}

/** Starts one etcd node in `dataDir` that holds only `entries`, and a terminal on it. */
export async function startCopy(
  options: Pick<TerminalOptions, 'dataDir' | 'version' | 'log' | 'clock' | 'signal'>,
  entries: BulkEntry[],
  running: Running,
) {
  const { dataDir, log, clock, signal } = options
  const own = { ...options, nodes: 1 } as const
  const status = running.add(createStatusBoard(clock))
  const cluster = await findCluster(own, status, running)
  const { connect } = await loadClient()
  const connection = running.add(connect({ endpoints: cluster.endpoints, namespace, seed: dataDir, log }))
  await writeAll({ connection, entries, signal })
  return { status, terminal: await joinCopy({ ...own, cluster, status }, running) }
}
