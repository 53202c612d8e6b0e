import { readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { identifySelf } from '../../../platform/os/processes'
import { quietLog } from '../../../tools/testing/log'
import { eventually } from '../../../tools/testing/patience'
import { supervise } from './supervision'
import type { NodePlan } from './supervisor-protocol'

it('starts a node with its new command line even if the old process has not exited yet', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'supervision-'))
  const supervision = supervise(quietLog, () => undefined)
  onTestFinished(async () => {
    await supervision.end()
    await rm(folder, { recursive: true })
  })
  const stderrPath = join(folder, 'stderr.log')
  const saying = (word: string): NodePlan => ({
    name: 'node-1',
    command: process.execPath,
    arguments: ['--eval', `process.stderr.write('${word}'); setInterval(() => {}, 1000)`],
    dataPath: folder,
    folder,
  })
  const owner = await identifySelf()
  supervision.begin({ owner, recordPath: join(folder, 'processes.json'), nodes: [saying('old')] })
  await eventually(() => expect(readFileSync(stderrPath, 'utf8')).toBe('old'))

  supervision.stop('node-1')
  supervision.start(saying('new'))

  await eventually(() => expect(readFileSync(stderrPath, 'utf8')).toBe('new'))
})
