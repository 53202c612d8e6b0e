import { join } from 'node:path'
import { z } from 'zod'
import { readJsonFile, writtenByNewer } from '../files/json-file'
import { DataFolderFailure } from './failure'

/** A till would take these files for damaged, and replace them or advise to, if it only found that it cannot read them. */
const irreplaceable = ['terminal.json', 'cluster.json', 'access.json', 'invited.json', 'ticket-key.json']
const newer = z.object({ v: z.number().gt(1) })

/** @throws DataFolderFailure where a newer release has written the folder in a format that this one does not know */
export async function refuseNewerFolder(dataDir: string): Promise<void> {
  for (const name of irreplaceable)
    if (await readJsonFile(join(dataDir, name), newer).catch(() => undefined))
      throw new DataFolderFailure(writtenByNewer(join(dataDir, name)))
}
