import type { z } from 'zod'
import { readFile } from '../os/file-system'
import { writeWhole } from './write-whole'

/** Puts `value` at `path` whole or not at all, also when the machine stops meanwhile. Readable by the owner only. */
export const writeJsonFile = (path: string, value: unknown): Promise<void> =>
  writeWhole(path, `${JSON.stringify(value, undefined, 2)}\n`)

/**
 * @returns undefined when there is no such file.
 * @throws SyntaxError or ZodError when the file is not what it should be, and the file system's errors.
 */
export async function readJsonFile<T extends z.ZodType>(
  path: string,
  schema: T,
): Promise<z.infer<T> | undefined> {
  try {
    return schema.parse(JSON.parse(await readFile(path, 'utf8')))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}
