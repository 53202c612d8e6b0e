import { readdirSync, readFileSync, readlinkSync } from 'node:fs'

/** 127.0.0.1 and ::1, as Linux writes them in its tables. */
const loopback = ['0100007F', '00000000000000000000000001000000']
const listening = '0A'

/** A Linux process and all its descendants. */
function familyOf(pid: number): number[] {
  const parents = readdirSync('/proc')
    .filter(name => /^\d+$/.test(name))
    .flatMap(name => {
      try {
        const [, parent] = /^\d+ \(.*\) \w (\d+)/s.exec(readFileSync(`/proc/${name}/stat`, 'utf8')) ?? []
        return [[Number(name), Number(parent)] as const]
      } catch {
        return []
      }
    })
  const below = (of: number): number[] => [
    of,
    ...parents.flatMap(([child, parent]) => (parent === of ? below(child) : [])),
  ]
  return below(pid)
}

function socketsOf(pid: number): string[] {
  return readdirSync(`/proc/${pid}/fd`).flatMap(fd => {
    try {
      return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/${pid}/fd/${fd}`))?.[1] ?? []
    } catch {
      return []
    }
  })
}

/** Counts the listening sockets of a Linux process and its descendants, separately for loopback and other addresses. */
export function listeningOf(pid: number): { here: number; outside: number } {
  const own = new Set(familyOf(pid).flatMap(socketsOf))
  const addresses = ['/proc/net/tcp', '/proc/net/tcp6'].flatMap(table =>
    readFileSync(table, 'utf8')
      .trim()
      .split('\n')
      .slice(1)
      .map(line => line.trim().split(/\s+/))
      .filter(([, , , state, , , , , , inode = '']) => state === listening && own.has(inode))
      .map(([, local = '']) => local.split(':')[0] ?? ''),
  )
  const here = addresses.filter(address => loopback.includes(address)).length
  return { here, outside: addresses.length - here }
}
