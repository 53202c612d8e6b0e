import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Whether a till has ever sold from this folder using its own nodes, even if the nodes' files are gone. If so, an empty
 * cluster means that data was lost. A till that used another till's cluster had no such data to lose.
 */
export function hadVenue(dataDir: string): boolean {
  const has = (name: string) => existsSync(join(dataDir, name))
  const hasBackup = has('backups') && readdirSync(join(dataDir, 'backups')).some(name => name.endsWith('.db'))
  const hasTill = has('terminal.json') || has('till-folders.json')
  return hasBackup || (hasTill && (has('cluster.json') || has('etcd')))
}
