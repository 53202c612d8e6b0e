import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { AppOptions } from '../../application/startup'

type StartedProcessOptions = Pick<AppOptions, 'dataDir' | 'namespace' | 'endpoints'>

/** Runs the whole application in a separate process, with one page. */
export async function startAppProcess(options: StartedProcessOptions) {
  const script = join(import.meta.dirname, 'app-process.ts')
  const child = spawn(process.execPath, ['--import', 'tsx', script, JSON.stringify(options)], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const next = async () =>
    JSON.parse((await lines.next()).value ?? '{}') as { value?: unknown; problem?: string }
  await next()
  return {
    /** @param name the procedure name, such as `selling.hold` */
    async call(name: string, input: unknown): Promise<unknown> {
      child.stdin.write(`${JSON.stringify({ call: name, input })}\n`)
      const { value, problem } = await next()
      if (problem) throw new Error(problem)
      return value
    },
    freeze: () => void child.kill('SIGSTOP'),
    /** @returns the signal that ended the process */
    async kill(): Promise<NodeJS.Signals | null> {
      const gone = once(child, 'exit')
      child.kill('SIGKILL')
      const [, signal] = await gone
      return signal
    },
  }
}
