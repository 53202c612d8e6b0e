import { join } from 'node:path'
import type { Welcome } from '#shared/base/system-contract'
import { defaultCacheDir, keptIn } from '../../cluster/data-folder'
import { obtainEtcd } from '../../cluster/etcd/local'
import { readTypedPath } from '../../platform/os/typed-path'
import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import type { Drawers } from '../drawers'
import type { SettingsService } from '../settings'
import type { Recovery } from './recovery'
import { createBackups } from './service'
import { removableDrives } from './stick/drives'

export { openRecovery, type Recovery } from './recovery'
export { restoredStep } from './restored-step'
export { chooseOwnDir, onAnotherVenue } from './restoring/identity'
export type { Backups } from './service'

export const backupsCapability = capability({
  start(
    terminal: Terminal & {
      computer: Computer
      settings: SettingsService
      drawers: Drawers
      recovery: Recovery
      welcome(): Welcome
    },
  ) {
    const { dataDir, home, isInFoyer, health, startAgain } = terminal.computer
    const backups = createBackups({
      ...terminal,
      given: terminal.drawers.forSteps.given,
      waitingRecords: keptIn(terminal.ownDir).waitingRecords,
      backupDrive: keptIn(terminal.ownDir).backupDrive,
      dataDir,
      home,
      isInFoyer,
      health,
      startAgain,
      venue: terminal.welcome,
      // All backups of a computer's own nodes share one folder, so that the previous venue's backup is still listed after
      // a switch to another venue.
      defaultFolder: join(home.nodes ? dataDir : terminal.ownDir, 'backups'),
      binary: data => obtainEtcd({ cacheDir: defaultCacheDir(), data, log: terminal.log }),
    })
    return { backups: terminal.running.add(backups) }
  },
  backgroundJobs: ({ backups, recovery }) => [
    backups.schedule,
    backups.recovering,
    ...recovery.backgroundJobs,
  ],
  routes: ({ backups, settings }): Routes<'backups'> => ({
    backups: {
      ...backups,
      state: (_, signal) => statesOf(backups, signal),
      missing: (_, signal) => statesOf(backups.missing, signal),
      backUp: by => void backups.backUp(by.username),
      giveUpTill: settings.giveUpTill,
      confirmReentry: settings.confirmReentry,
      drives: async () => ({ drives: await removableDrives() }),
      async setFolder(by, { operationId, folder: typed }) {
        const folder = typed === null ? null : readTypedPath(typed, backups.state().folder)
        await settings.setBackupFolder(by, { operationId, folder })
        await backups.keepIn(folder ?? undefined)
      },
    },
  }),
})
