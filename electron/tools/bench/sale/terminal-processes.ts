import { availableParallelism } from 'node:os'
import { startProcess, type TaskHandlers, type TaskProcess } from '../processes'

/** Identical processes, each running some of a bench's terminals. */
export interface TerminalProcesses<T extends TaskHandlers> extends AsyncDisposable {
  /** Runs the task in all processes concurrently. @throws if any of them throws. */
  ask<N extends keyof T>(name: N, input: Parameters<T[N]>[0]): Promise<Awaited<ReturnType<T[N]>>[]>
}

/**
 * Starts terminals `T01`, `T02`… using one process per processor. Extra processes would only have to compile the same
 * code again.
 * @param path the module that each process runs
 * @param start asks a process to start its terminals
 */
export async function startTerminalProcesses<T extends TaskHandlers>(
  path: string,
  count: number,
  start: (process: TaskProcess<T>, ids: string[]) => Promise<unknown>,
): Promise<TerminalProcesses<T>> {
  const ids = Array.from({ length: count }, (_, n) => `T${String(n + 1).padStart(2, '0')}`)
  const perProcess = Math.ceil(count / availableParallelism())
  const processes: TaskProcess<T>[] = []
  const end = async () => {
    await Promise.all(processes.map(each => each[Symbol.asyncDispose]()))
  }
  try {
    for (let first = 0; first < count; first += perProcess) {
      const started = startProcess<T>(path)
      processes.push(started)
      await start(started, ids.slice(first, first + perProcess))
    }
  } catch (error) {
    await end()
    throw error
  }
  return {
    ask: (name, input) => Promise.all(processes.map(each => each.ask(name, input))),
    [Symbol.asyncDispose]: end,
  }
}
