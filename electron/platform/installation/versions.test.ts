import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { installedVersions, newerInstalled } from './versions'

it('sorts installed versions numerically, regardless of the number of digits', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-versions-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  for (const name of ['0.9.0', '0.10.0', '0.9.11', '0.2.0', '0.11.0.part']) await mkdir(join(folder, name))

  expect(await installedVersions(folder)).toEqual(['0.10.0', '0.9.11', '0.9.0', '0.2.0'])
  expect(await newerInstalled(folder, '0.9.0')).toBe(join(folder, '0.10.0'))
  expect(await newerInstalled(folder, '0.10.0')).toBeUndefined()
})
