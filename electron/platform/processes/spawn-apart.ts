import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import { devNull } from 'node:os'
import { platform } from '../os'

/** Starts a script that may outlive this process. Only its stderr is connected to this process. */
export function spawnApart(args: string[]): ChildProcess {
  // The child would keep these files and sockets open for days.
  const open = platform.processes.leakedDescriptors()
  const nothing = openSync(devNull, 'r')
  const covered = Array.from({ length: Math.max(0, ...open) + 1 }, (_, fd) =>
    open.includes(fd) ? nothing : 'ignore',
  )
  try {
    return spawn(process.execPath, args, {
      stdio: ['ignore', 'ignore', 'pipe', ...covered.slice(3)],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
      detached: true,
      windowsHide: true,
    })
  } finally {
    closeSync(nothing)
  }
}
