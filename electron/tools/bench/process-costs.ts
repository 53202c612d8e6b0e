import { readdir, readFile } from 'node:fs/promises'

/** Linux counts a process's time in hundredths of a second (proc(5), USER_HZ). */
const ticksPerSecond = 100

/** The processor time, user and system, that these processes have used. */
export async function usedSeconds(pids: readonly number[]): Promise<number> {
  let ticks = 0
  for (const pid of pids) {
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8')
    // Use the 12th and 13th fields after the command name. The name itself may contain spaces.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    ticks += Number(fields[11]) + Number(fields[12])
  }
  return ticks / ticksPerSecond
}

/** The bytes that these processes have sent to the disk. */
export async function writtenBytes(pids: readonly number[]): Promise<number> {
  let bytes = 0
  for (const pid of pids)
    bytes += Number(/^write_bytes: (\d+)/m.exec(await readFile(`/proc/${pid}/io`, 'utf8'))?.[1])
  return bytes
}

/** The processes that have this text in their command line. */
export async function pidsWith(text: string): Promise<number[]> {
  const pids = (await readdir('/proc')).map(Number).filter(Boolean)
  // A process may exit while it is being read.
  const lines = await Promise.all(pids.map(pid => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')))
  return pids.filter((_, n) => lines[n]?.includes(text))
}
