import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { linesBackwards } from './lines-backwards'

it.each([
  ['nothing', ['']],
  ['a torn end', ['one', '', 'tw']],
  ['lines longer than one read', ['é'.repeat(300_000), 'x'.repeat(262_143), 'short', '']],
])('reads a file with %s from its end', async (_, lines) => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-lines-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const [path, whole] = [join(folder, 'lines'), Buffer.from(lines.join('\n'))]
  await writeFile(path, whole)
  const read: string[] = []
  for await (const { bytes, start } of linesBackwards(path))
    read.unshift(whole.toString('utf8', start, start + bytes.length))
  expect(read).toEqual(lines)
})
