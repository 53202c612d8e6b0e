import { mkdir, readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { keptIn } from '../../../cluster/data-folder'
import { bundled } from '../../bench/bundled'
import { startProcess, type TaskProcess } from '../../bench/processes'
import { withEdits } from '../mutants/edits'
import { withTimeLimit } from '../strike'
import { readAttempts } from '../till/recorder'
import type { TillInput, TillTasks } from './till-process'

const answersWithinMs = 180_000
let bundle: Promise<string> | undefined

/** The chaos test's handle on a till. It stays valid across restarts of the till's process. */
export async function createTill(folder: string, input: Omit<TillInput, 'dataDir' | 'recordPath' | 'life'>) {
  bundle ??= bundled(join(import.meta.dirname, 'till-process.ts'), [withEdits])
  const script = await bundle
  const { id } = input
  const dataDir = join(folder, id)
  const recordPath = `${dataDir}.attempts`
  await mkdir(dataDir)
  await keptIn(dataDir).terminalId.write(id)
  let running: TaskProcess<TillTasks> | undefined
  let api: string | undefined
  let life = 0

  const ask: TaskProcess<TillTasks>['ask'] = (name, asked) => {
    if (!running) throw new Error(`${id} was never started`)
    return withTimeLimit(running.ask(name, asked), answersWithinMs, `${id} does not ${name}`)
  }
  async function kill(): Promise<void> {
    api = undefined
    running?.signal('SIGKILL')
    await running?.gone
  }

  return {
    id,
    ask,
    kill,
    /** Undefined while the till is off. */
    api: () => api,
    /** Resolves when the till has finished recovery. */
    async start(): Promise<void> {
      running = startProcess<TillTasks>(script)
      api = await ask('start', { ...input, dataDir, recordPath, life: life++ })
    },
    attempts: () => readAttempts(recordPath, id),
    async journals(): Promise<string> {
      const names = (await readdir(dataDir, { recursive: true })).filter(name => name.endsWith('.ndjson'))
      return (await Promise.all(names.map(name => readFile(join(dataDir, name), 'utf8')))).join('')
    },
    [Symbol.asyncDispose]: kill,
  }
}
export type RestoreTestTill = Awaited<ReturnType<typeof createTill>>
