import type { Drive, OsDrives } from '../model'
import { askTool } from '../run-tool'

export const drives: OsDrives = {
  // Unlike listing /Volumes, reading the mount table does not hang on a disconnected network share.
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
