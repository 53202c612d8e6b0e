import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { sourcesIn } from '../../tools/testing/sources'
import { platform } from '.'
import { contract } from './contract'

it('is the only place where the application checks the operating system', () => {
  const asking = sourcesIn('electron')
    .filter(({ file, text }) => text.includes('process.platform') && !/^hosts[\\/]desktop\b/.test(file))
    .map(({ file }) => file)
  expect(asking).toEqual([join('platform', 'os', 'index.ts')])
})

describe(`the platform layer on ${platform.name}`, () => {
  it.each(Object.entries(contract))('%s', async (_, check) => {
    const folder = await mkdtemp(join(tmpdir(), 'ticketcd-platform-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    await check(folder)
  })
})
