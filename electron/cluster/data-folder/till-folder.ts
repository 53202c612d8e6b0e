import { createHash } from 'node:crypto'
import { keptIn } from './kept'

/** The subfolder of the data folder in which a till keeps its files for one cluster. */
export const clusterFolder = (...marks: string[]): string =>
  `clusters/${createHash('sha256').update(marks.join(' ')).digest('hex').slice(0, 12)}`

/**
 * The subfolder that held the till's identity and journals at its last start.
 * @param usual the subfolder named in the till's access settings, or the data folder itself if the till runs its own
 * nodes
 */
export async function lastTillFolder(dataDir: string, usual = ''): Promise<string> {
  return (await keptIn(dataDir).tillFolders.read())?.[usual] ?? usual
}

/** The subfolders of a till's folder that belong to the extra terminals in its process. */
export const hostedFolders = { unattended: 'unattended', secondDesk: 'second-cashier' }
