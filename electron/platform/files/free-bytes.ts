import { statfs } from 'node:fs/promises'

/** The free space available to this process on a folder's disk. */
export async function freeBytes(folder: string): Promise<number> {
  const { bavail, bsize } = await statfs(folder)
  return bavail * bsize
}
