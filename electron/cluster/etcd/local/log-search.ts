import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { readFile } from '../../../platform/os/file-system'
import { logFolder } from './log-end'

/**
 * Counts how many of these texts are missing from a stopped node's log. A log can only be truncated at the end, so the
 * missing texts are the last ones.
 * @param texts in the order in which they were written to the cluster
 * @returns undefined if the log contains none of them, because it may begin after them
 */
export async function missingAtEnd(dataPath: string, texts: readonly string[]): Promise<number | undefined> {
  const folder = logFolder(dataPath)
  const names = existsSync(folder) ? (await readdir(folder)).sort().reverse() : []
  const has = async (text: string) => {
    for (const name of names) if ((await readFile(join(folder, name))).includes(text)) return true
    return false
  }
  /** Binary search: texts before `known` count as present, texts from `missing` on are absent. */
  let [known, missing] = [0, texts.length]
  for (let at = texts.length - 1; known < missing; at = Math.floor((known + missing) / 2)) {
    const text = texts[at]
    if (text !== undefined && (await has(text))) known = at + 1
    else missing = at
  }
  return known === 0 && texts.length > 0 ? undefined : texts.length - known
}
