import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { app } from 'electron'
import { dataFolderFailure } from '../../cluster/data-folder'

/**
 * Moves Chromium's cache, storage and lock into the data folder, so that Electron allows one instance per data folder.
 * Call this before Electron is ready.
 *
 * @throws DataFolderFailure
 */
export function keepUserDataIn(dataDir: string): void {
  const folder = join(dataDir, 'desktop')
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
  } catch (error) {
    throw dataFolderFailure(dataDir, error)
  }
  app.setPath('userData', folder)
}
