import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { TestProject } from 'vitest/node'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { programName } from '../../../platform/installation'
import { layOutWindows } from '../../packaging/windows'
import { ensureBuilt } from '../built'
import { bundle } from './bundle'

export interface WineRuntime {
  /** The Wine prefix that each test file copies. */
  template: string
  /** The contents of the zip. */
  laidOut: string
  /** The script that emulates Windows file locks. */
  strictLocks: string
}

declare module 'vitest' {
  export interface ProvidedContext {
    wine: WineRuntime | { missing: string }
  }
}

/** Prepares Wine and stages the Windows package, once for all test files. */
export async function setup({ provide }: TestProject): Promise<(() => Promise<void>) | undefined> {
  const template = await obtainTemplate()
  if (typeof template !== 'string') {
    if (process.env.CI && process.platform === 'linux') throw new Error(template.missing)
    provide('wine', template)
    return
  }
  await ensureBuilt()
  const folder = await mkdtemp(join(tmpdir(), 'box-office-windows-'))
  const laidOut = join(folder, programName)
  await layOutWindows(laidOut)
  const strictLocks = await bundle(join(import.meta.dirname, 'strict-locks.ts'), folder)
  provide('wine', { template, laidOut, strictLocks })
  return () => rm(folder, { recursive: true, force: true })
}

async function obtainTemplate(): Promise<string | { missing: string }> {
  if (process.platform !== 'linux' || process.arch !== 'x64')
    return { missing: 'The tests under Wine need Linux on x64.' }
  const args = [join(import.meta.dirname, 'set-up.sh'), join(defaultCacheDir(), 'wine-tests')]
  return promisify(execFile)('bash', args, { maxBuffer: 1e8 }).then(
    ({ stdout }) => stdout.trim(),
    ({ stderr }: { stderr: string }) => ({
      missing: `Wine could not be set up. ${stderr.trim().split('\n').slice(-5).join(' ')}`,
    }),
  )
}
