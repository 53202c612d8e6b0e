import { readdirSync } from 'node:fs'
import { readdir, readFile, readlink } from 'node:fs/promises'
import type { Processes } from '../model'
import { resume } from '../posix'

export const processes: Processes = {
  async find(pid) {
    try {
      const stat = await readFile(`/proc/${pid}/stat`, 'utf8')
      // The second field is the command, in parentheses, and can contain spaces. The state is field 3; the start time is
      // field 22.
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
      // A zombie has ended; its parent just has not reaped it yet.
      if (fields[0] === 'Z' || fields[0] === 'X') return 'ended'
      // Ticks are counted from boot, so on their own they could match a different process after a reboot.
      const boot = await readFile('/proc/sys/kernel/random/boot_id', 'utf8')
      return { startedAt: `${boot.trim()}:${fields[19]}` }
    } catch (error) {
      const { code, path } = error as NodeJS.ErrnoException
      return code === 'ESRCH' || (code === 'ENOENT' && path?.endsWith('/stat')) ? 'ended' : 'unknown'
    }
  },

  async portHolder(port) {
    const sockets = await socketsOf(port)
    const pids = sockets.size === 0 ? [] : (await readdir('/proc')).filter(entry => /^\d+$/.test(entry))
    for (const pid of pids) {
      // We cannot list the files of other users' processes, and a process might have exited by now.
      for (const descriptor of await readdir(`/proc/${pid}/fd`).catch(() => [])) {
        if (!sockets.has(await readlink(`/proc/${pid}/fd/${descriptor}`).catch(() => ''))) continue
        const name = await readFile(`/proc/${pid}/comm`, 'utf8').catch(() => undefined)
        return { pid: Number(pid), name: name?.trim() }
      }
    }
    return 'unknown'
  },

  // Chromium opens its files and sockets without close-on-exec.
  leakedDescriptors: () => readdirSync('/proc/self/fd').map(Number),
  detachesFromConsole: true,
  resume,
}

/** The sockets bound to a port, as /proc/<pid>/fd shows them. Fields: proc(5), /proc/net/tcp. */
async function socketsOf(port: number): Promise<Set<string>> {
  const tables = ['/proc/net/tcp', '/proc/net/tcp6'].map(path => readFile(path, 'utf8').catch(() => ''))
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')}`
  const rows = (await Promise.all(tables)).join('\n').split('\n')
  const inodes = rows
    .map(row => row.trim().split(/\s+/))
    .filter(fields => fields[1]?.endsWith(suffix) && fields[9] !== '0')
    .map(fields => `socket:[${fields[9]}]`)
  return new Set(inodes)
}
