import { join } from 'node:path'
import { obtainEtcd } from '../cluster/local'
import { defaultCacheDir, keptIn, putHouseAside } from '../data-folder'
import { defaultNamespace } from '../keyspace'
import { createRescue, type Rescue } from '../services/backups/rescue'
import { journalName, lastSalesIn } from '../services/selling/journal'
import type { Clock } from '../terminal/clock'
import type { AppOptions } from './options'

/** Opens the recovery actions for a till whose nodes do not start. */
export function openRescue(options: AppOptions, clock: Clock): Rescue {
  const { dataDir, folder = '', namespace = defaultNamespace, log } = options
  const ownDir = join(dataDir, folder)
  return createRescue({
    dataDir,
    defaultFolder: join(ownDir, 'backups'),
    namespace,
    terminalId: keptIn(ownDir).terminalId.read,
    lastSales: () => lastSalesIn(join(ownDir, journalName)),
    putHouseAside: () => putHouseAside(dataDir, new Date(clock.now())),
    binary: data => obtainEtcd({ cacheDir: defaultCacheDir(), data, log }),
    clock,
    log,
  })
}
