import { createReadStream } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { rename, rm, syncFolder } from '../os/file-system'

/**
 * Atomically replaces a file of JSON lines with an edited version, unless no line has changed. A power cut leaves either
 * the old file or the new one. Lines that are not JSON are dropped, since every reader skips them.
 * @param withoutWriter runs the short final step while appends are paused
 */
export async function rewriteLines<Line>(
  path: string,
  edit: (line: Line) => Line,
  withoutWriter = (work: () => Promise<void>) => work(),
): Promise<void> {
  const draft = `${path}.draft`
  let copiedBytes = 0
  let isChanged = false

  function edited(text: string): string {
    const line = parsed<Line>(text)
    const next = line === undefined ? '' : JSON.stringify(edit(line))
    isChanged ||= next !== text
    return next && `${next}\n`
  }

  async function* linesLeft(): AsyncGenerator<string> {
    let rest = Buffer.alloc(0)
    for await (const part of createReadStream(path, { start: copiedBytes })) {
      rest = Buffer.concat([rest, part])
      const end = rest.lastIndexOf('\n') + 1
      yield rest.toString('utf8', 0, end).split('\n').map(edited).join('')
      copiedBytes += end
      rest = rest.subarray(end)
    }
  }

  const copy = (flag: 'w' | 'a') => writeFile(draft, linesLeft(), { flag, mode: 0o600, flush: true })
  try {
    await copy('w')
    if (!isChanged) return
    await withoutWriter(async () => {
      await copy('a')
      await rename(draft, path)
      await syncFolder(dirname(path))
    })
  } finally {
    await rm(draft, { force: true })
  }
}

function parsed<Line>(text: string): Line | undefined {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
