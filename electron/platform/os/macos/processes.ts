import type { Processes } from '../model'
import { resume } from '../posix'
import { askTool } from '../run-tool'

export const processes: Processes = {
  async find(pid) {
    const answer = await askTool('ps', '-o', 'state=', '-o', 'lstart=', '-p', String(pid))
    const [, state, startedAt] = /^(\S+)\s+(.+)$/.exec(answer ?? '') ?? []
    // A zombie has ended; its parent just has not reaped it yet.
    if (startedAt) return state?.startsWith('Z') ? 'ended' : { startedAt }
    return isFree(pid) ? 'ended' : 'unknown'
  },
  async portHolder(port) {
    const pid = Number.parseInt((await askTool('lsof', '-nP', '-t', `-iTCP:${port}`)) ?? '', 10)
    return pid ? { pid, name: await askTool('ps', '-o', 'comm=', '-p', String(pid)) } : 'unknown'
  },
  leakedDescriptors: () => [],
  detachesFromConsole: true,
  resume,
}

function isFree(pid: number): boolean {
  try {
    return !process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH'
  }
}
