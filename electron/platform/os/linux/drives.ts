import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Drive, OsDrives } from '../model'

export const drives: OsDrives = { removable: async () => drivesIn('/') }

/** Reads only in-memory kernel data, so it never blocks on a disk. @param root the folder containing `proc`, `sys` and `dev` */
export function drivesIn(root: string): Drive[] | 'unknown' {
  const table = attempt(() => readFileSync(join(root, 'proc/self/mounts'), 'utf8'))
  const devices = join(root, 'sys/class/block')
  if (table === undefined || !existsSync(devices)) return 'unknown'
  const mounts = table.split('\n').flatMap(line => {
    const [source = '', path = '', , options = ''] = line
      .split(' ')
      .map(field => unescaped(field, /\\(\d{3})/g, 8))
    const device = source.startsWith('/dev/') && deviceAt(join(root, source))
    return device
      ? { path, device, disks: disksOf(join(devices, device)), isWritable: options.startsWith('rw') }
      : []
  })
  // A small computer might run its system from a memory card.
  const ofSystem = mounts.find(({ path }) => path === '/')?.disks ?? []
  const labels = labelsIn(join(root, 'dev/disk/by-label'))
  return mounts
    .filter(
      ({ disks, isWritable }) =>
        isWritable && disks.some(disk => isRemovable(disk) && !ofSystem.includes(disk)),
    )
    .map(({ path, device }) => ({ path, label: labels.get(device) ?? '' }))
}

/** The sysfs folders of the whole disks behind a device, which may be a partition or an encrypted volume. */
function disksOf(device: string): string[] {
  const folder = attempt(() => realpathSync(device))
  if (folder === undefined) return []
  const below = namesIn(join(folder, 'slaves'))
  if (below.length > 0) return below.flatMap(name => disksOf(join(folder, 'slaves', name)))
  return [existsSync(join(folder, 'partition')) ? dirname(folder) : folder]
}

/** USB hard disks and memory cards in a built-in reader are not flagged as removable. */
function isRemovable(disk: string): boolean {
  const attribute = (name: string) => attempt(() => readFileSync(join(disk, name), 'utf8').trim())
  return attribute('removable') === '1' || /\/usb\d+\//.test(disk) || attribute('device/type') === 'SD'
}

const labelsIn = (folder: string) =>
  new Map(namesIn(folder).map(name => [deviceAt(join(folder, name)), unescaped(name, /\\x(\w\w)/g, 16)]))

/** The kernel's name for a device file or a link to one, such as `sdb1`. */
const deviceAt = (path: string) => attempt(() => basename(realpathSync(path)))

const namesIn = (folder: string) => attempt(() => readdirSync(folder)) ?? []

const unescaped = (text: string, escapes: RegExp, radix: number) =>
  text.replace(escapes, (_, code: string) => String.fromCharCode(Number.parseInt(code, radix)))

/** A drive can be pulled out between any two reads. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
