import type { Drive, OsDrives } from '../model'
import { askTool } from '../run-tool'

export const drives: OsDrives = {
  // Unlike a look into /Volumes, the mount table does not wait for a network share that has gone.
  async removable() {
    const table = await askTool('/sbin/mount')
    return table ? drivesIn(table) : 'unknown'
  },
}

/** The writable disks that the Finder shows. A line reads like `/dev/disk4s1 on /Volumes/STICK (msdos, local)`. */
export const drivesIn = (table: string): Drive[] =>
  [...table.matchAll(/^\/dev\/\S+ on \/Volumes\/(.+) \((.*)\)$/gm)]
    .filter(([, , options = '']) => !/\b(nobrowse|read-only)\b/.test(options))
    .map(([, label = '']) => ({ path: `/Volumes/${label}`, label }))
