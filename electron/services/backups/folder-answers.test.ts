import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { requireAnswer, requireReadable } from './folder-answers'

it.skipIf(process.platform === 'win32')(
  'passes readable paths, and times out on one that blocks (uses a pipe, which Windows lacks)',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'answers-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const [file, pipe] = [join(folder, 'one.db'), join(folder, 'nobody-writes')]
    writeFileSync(file, Buffer.alloc(3_000_000))
    execFileSync('mkfifo', [pipe])
    await requireAnswer(folder)
    await requireReadable(file)
    await requireReadable(join(folder, 'none'))
    await expect(requireReadable(pipe, 500)).rejects.toMatchObject({ reason: 'silent' })
  },
)
