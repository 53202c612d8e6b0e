import { coded } from '#shared/languages/coded'
import type { Log } from '../../../platform/logging/log'
import { readFile, rm } from '../../../platform/os/file-system'
import { endProcesses, hasEnded } from '../../../platform/os/processes'
import { dataFolderFailure, LocalClusterFailure, messageOf } from './failure'
import type { ProcessRecord } from './supervisor-protocol'

/**
 * Stops the processes that a killed supervisor left running on this data folder.
 * @throws LocalClusterFailure `in-use` if the application that started them is still running, or one of them cannot be
 * stopped.
 */
export async function endLeftovers(recordPath: string, log: Log): Promise<void> {
  const record = await readRecord(recordPath, log)
  if (record === undefined) return
  if (record.owner.pid !== process.pid && !(await hasEnded(record.owner))) {
    throw new LocalClusterFailure('in-use', coded.cluster.runsElsewhere(record.owner.pid))
  }
  try {
    // Stop the supervisor first, or it would restart its nodes.
    await endProcesses([record.supervisor])
    await endProcesses(record.nodes)
  } catch (error) {
    throw new LocalClusterFailure('in-use', coded.cluster.leftover(messageOf(error)), {
      cause: error,
    })
  }
  await rm(recordPath, { force: true })
  log.warn(
    { 'event.action': 'cluster-leftovers-ended' },
    'the previous run did not shut down cleanly; made sure that its nodes have stopped',
  )
}

async function readRecord(path: string, log: Log): Promise<ProcessRecord | undefined> {
  try {
    return JSON.parse(await readFile(path, 'utf8'))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    if (!(error instanceof SyntaxError)) throw dataFolderFailure(path, error)
    // The record is written atomically, so only a power cut can corrupt it, and no process survives a power cut.
    log.warn({ 'error.message': error.message, 'file.path': path }, 'the record of running nodes is corrupt')
    return undefined
  }
}
