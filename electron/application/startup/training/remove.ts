import { join } from 'node:path'
import { endLeftovers } from '../../../cluster/etcd/local/leftovers'
import type { Log } from '../../../platform/logging/log'
import { rm } from '../../../platform/os/file-system'

/** Deletes a training folder, first stopping any etcd node that a crash left running on it. */
export async function removeTraining(folder: string, log: Log): Promise<void> {
  await endLeftovers(join(folder, 'etcd', 'processes.json'), log)
  await rm(folder, { recursive: true, force: true, maxRetries: 3 })
}
