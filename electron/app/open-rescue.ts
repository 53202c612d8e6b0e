import { join } from 'node:path'
import { obtainEtcd } from '../cluster/local'
import { defaultCacheDir, lastTillFolder, putHouseAside } from '../data-folder'
import { defaultNamespace } from '../keyspace'
import { createRescue, type Rescue } from '../services/backups/rescue'
import { journalName, lastSalesIn } from '../services/selling/journal'
import type { Clock } from '../terminal/clock'
import type { AppOptions } from './options'

/** Opens the recovery actions for a till whose nodes do not start. */
export function openRescue(options: AppOptions, clock: Clock): Rescue {
  const { dataDir, namespace = defaultNamespace, log } = options
  return createRescue({
    dataDir,
    defaultFolder: join(dataDir, 'backups'),
    namespace,
    lastSales: async () => lastSalesIn(join(dataDir, await lastTillFolder(dataDir), journalName)),
    putHouseAside: () => putHouseAside(dataDir, new Date(clock.now())),
    binary: data => obtainEtcd({ cacheDir: defaultCacheDir(), data, log }),
    clock,
    log,
  })
}
