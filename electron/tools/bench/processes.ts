import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'

/** The tasks that a bench process can run. Inputs and results are plain values. */
export type TaskHandlers = Record<string, (input: never) => Promise<unknown>>

/** A child process, such as a terminal of a bench. It ends with its parent. */
export interface TaskProcess<T extends TaskHandlers> extends AsyncDisposable {
  /** @throws the task's error, or an error if the process has exited. */
  ask<N extends keyof T>(name: N, input: Parameters<T[N]>[0]): Promise<Awaited<ReturnType<T[N]>>>
  /** Freezes, resumes or kills the process, whatever it is doing. */
  signal(name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void
  /** Resolves when the process has exited, for any reason. */
  readonly gone: Promise<void>
}

interface TaskRequest {
  id: number
  name: string
  input: unknown
}
type TaskResponse = { id: number; value: unknown } | { id: number; problem: string }
interface TaskNotification {
  note: unknown
}

/**
 * Runs the module at `path`, which calls `serveTasks`, in a child process.
 * @param onNote receives the notes that the child sends with `tell`
 */
export function startProcess<T extends TaskHandlers>(
  path: string,
  onNote?: (note: unknown) => void,
): TaskProcess<T> {
  const loader = pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href
  // Profiling the bench also profiles its child processes.
  const profiling = process.execArgv.filter(flag => flag.startsWith('--cpu-prof'))
  const child = fork(path, {
    execArgv: [...profiling, ...(path.endsWith('.ts') ? ['--import', loader] : [])],
    serialization: 'advanced',
  })
  const waiting = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
  let asked = 0
  child.on('message', (answer: TaskResponse | TaskNotification) => {
    if ('note' in answer) return onNote?.(answer.note)
    const asker = waiting.get(answer.id)
    waiting.delete(answer.id)
    if ('problem' in answer) asker?.reject(new Error(answer.problem))
    else asker?.resolve(answer.value)
  })
  child.once('exit', (code, signal) => {
    for (const { reject } of waiting.values())
      reject(new Error(`A process of the bench ended (${code ?? signal})`))
    waiting.clear()
  })
  const gone = new Promise<void>(resolve => void child.once('exit', () => resolve()))
  return {
    gone,
    signal: name => void child.kill(name),
    ask: (name, input) =>
      new Promise((resolve, reject) => {
        const id = ++asked
        // The cast is safe because both sides are typed by the same tasks.
        waiting.set(id, { resolve: value => resolve(value as never), reject })
        child.send({ id, name, input } as TaskRequest, error => error && reject(error))
      }),
    [Symbol.asyncDispose]: () => ended(child),
  }
}

async function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const gone = once(child, 'exit')
  if (child.connected) child.disconnect()
  await gone
}

/** Sends a note to the parent process. It is delivered even if this process is killed immediately afterwards. */
export function tell(note: unknown): void {
  if (process.connected) process.send?.({ note } satisfies TaskNotification)
}

/** The child's side of `startProcess`: runs tasks until the parent disconnects, then calls `close`. */
export function serveTasks(tasks: TaskHandlers, close: () => Promise<void> = async () => {}): void {
  const answer = async ({ id, name, input }: TaskRequest): Promise<TaskResponse> => {
    try {
      const task = tasks[name]
      if (!task) throw new Error(`There is no task ${name}`)
      return { id, value: await task(input as never) }
    } catch (error) {
      return { id, problem: error instanceof Error ? (error.stack ?? error.message) : String(error) }
    }
  }
  process.on('message', async (question: TaskRequest) => {
    const said = await answer(question)
    if (process.connected) process.send?.(said)
  })
  process.once('disconnect', async () => {
    await close()
    process.exit(0)
  })
  // Ctrl+C reaches the whole process group; only the parent acts on it.
  process.on('SIGINT', () => {})
}
