import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { nodeDataPath } from './node-arguments'

/**
 * The `data-dir` of each node, excluding nodes that were moved aside.
 * @param folder the parent of the node folders
 */
export async function dataPathsIn(folder: string): Promise<string[]> {
  const names = existsSync(folder) ? await readdir(folder) : []
  return names.filter(name => /^[\w-]+$/.test(name)).map(name => nodeDataPath(join(folder, name)))
}
