import type { z } from 'zod'
import { readFile } from '../os/file-system'
import { writeWhole } from './write-whole'

/** Writes `value` to `path` atomically, even if the machine stops partway through. Only the owner can read the file. */
export const writeJsonFile = (path: string, value: unknown): Promise<void> =>
  writeWhole(path, `${JSON.stringify(value, undefined, 2)}\n`)

/**
 * @returns undefined if the file does not exist
 * @throws SyntaxError or ZodError if its content is invalid, and file system errors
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
