import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

export interface ProgramExit {
  /** Null if the program was killed by a signal. */
  status: number | null
  stdout: string
  stderr: string
}

export interface WineProgram {
  /** The combined stdout and stderr so far. */
  output(): string
  hasEnded(): boolean
  ended: Promise<ProgramExit>
  /** Presses Ctrl+C and waits for the program to exit. */
  stop(): Promise<ProgramExit>
  /** Terminates the program as Task Manager does. */
  kill(): Promise<ProgramExit>
}

/** Starts a program under Wine. Its output goes to files in `folder`, because Node cannot use Linux pipes under Wine. */
export function startProgram(args: string[], env: NodeJS.ProcessEnv, folder: string): WineProgram {
  const paths = [join(folder, `${randomUUID()}.out`), join(folder, `${randomUUID()}.err`)]
  const files = paths.map(path => openSync(path, 'a'))
  // Debian's Wine has no preloader, so a randomly placed heap sometimes takes an address that a process needs to start.
  const fixed = ['--addr-no-randomize', 'wine', ...args]
  const child = spawn('setarch', fixed, { env, cwd: folder, stdio: ['ignore', ...files] })
  for (const file of files) closeSync(file)
  const read = () => paths.map(path => readFileSync(path, 'utf8'))
  const ended = once(child, 'exit').then(([status]) => {
    const [stdout = '', stderr = ''] = read()
    return { status, stdout, stderr }
  })
  const end = (signal: NodeJS.Signals) => () => {
    child.kill(signal)
    return ended
  }
  return {
    output: () => read().join(''),
    hasEnded: () => child.exitCode !== null || child.signalCode !== null,
    ended,
    stop: end('SIGINT'),
    kill: end('SIGKILL'),
  }
}
