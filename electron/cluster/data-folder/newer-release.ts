import { join } from 'node:path'
import { z } from 'zod'
import { coded } from '#shared/languages/coded'
import { readJsonFile } from '../../platform/files/json-file'
import { DataFolderFailure } from './failure'

/**
 * Without a version check, a till would mistake newer formats of these files for corruption, and would replace the files
 * or advise the user to.
 */
const irreplaceable = ['terminal.json', 'cluster.json', 'access.json', 'invited.json', 'ticket-key.json']
const newer = z.object({ v: z.number().gt(1) })

/** @throws DataFolderFailure if a newer release has written the folder in a format that this release does not support */
export async function refuseNewerFolder(dataDir: string): Promise<void> {
  for (const name of irreplaceable)
    if (await readJsonFile(join(dataDir, name), newer).catch(() => undefined))
      throw new DataFolderFailure(coded.start.writtenByNewer(join(dataDir, name)))
}
