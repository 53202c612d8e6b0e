import { join } from 'node:path'
import { defaultCacheDir, lastTillFolder, putAccessAside, putVenueAside } from '../../cluster/data-folder'
import { obtainEtcd } from '../../cluster/etcd/local'
import type { NodeAgent } from '../../cluster/node-agent'
import { defaultNamespace } from '../../data/keyspace'
import type { Clock } from '../../platform/clock'
import { createRescue, type Rescue, type RescueOptions } from '../../services/backups/rescue'
import { journalName, lastSalesIn } from '../../services/selling/journal'
import type { AppOptions } from './options'

/** Opens the recovery actions for a till whose nodes fail to start. */
export function openRescue(options: AppOptions, clock: Clock, more: Partial<RescueOptions> = {}): Rescue {
  const { dataDir, namespace = defaultNamespace, log } = options
  return createRescue({
    dataDir,
    defaultFolder: join(dataDir, 'backups'),
    namespace,
    lastSales: async () => lastSalesIn(join(dataDir, await lastTillFolder(dataDir), journalName)),
    putVenueAside: () => putVenueAside(dataDir, new Date(clock.now())),
    binary: data => obtainEtcd({ cacheDir: defaultCacheDir(), data, log }),
    clock,
    log,
    ...more,
  })
}

/** Opens the restore service for a till whose venue runs on other computers that are unreachable. */
export async function openRestorer(
  options: AppOptions,
  clock: Clock,
  nodeAgent: () => NodeAgent | undefined,
): Promise<Rescue> {
  const { dataDir, folder } = options
  const defaultFolder = join(dataDir, await lastTillFolder(dataDir, folder), 'backups')
  return openRescue(options, clock, {
    folder,
    defaultFolder,
    nodeAgent,
    onPrepared: () => putAccessAside(dataDir),
  })
}
