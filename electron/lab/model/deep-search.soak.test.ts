import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { seed } from '../../testing/seed'

it('finds no hole in the protocol with more faults, or on random walks', { timeout: 3_600_000 }, async () => {
  const args = ['--import', 'tsx', join(import.meta.dirname, 'run.ts'), `--seed=${seed}`]
  const model = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const [said, [status]] = await Promise.all([text(model.stdout), once(model, 'exit')])
  expect(status, said).toBe(0)
})
