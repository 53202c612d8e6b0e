import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { linesOf, openJournalFile } from '../../../platform/files/journal-file'
import { quietLog } from '../../../tools/testing/log'
import { inReplayOrder, type JournalledChange } from './change'
import { openChangeJournal } from './journal'

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'box-office-changes-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

const change = (revision: number, more: Partial<JournalledChange> = {}): JournalledChange => ({
  houseId: 'a',
  eraId: 'a',
  past: {},
  revision,
  at: '2026-03-01T12:00:00Z',
  writes: [],
  ...more,
})

async function revisionsIn(lines: AsyncIterable<JournalledChange>): Promise<number[]> {
  const all: number[] = []
  for await (const { revision } of lines) all.push(revision)
  return all
}

it('drops the days before the oldest backup, but keeps that backup’s whole day', async () => {
  const journal = openChangeJournal(newFolder(), 'till', quietLog)
  for (const day of [1, 2, 3]) journal.note(change(day, { at: `2026-03-0${day}T08:00:00Z` }))
  await journal.dropBefore('2026-03-02T20:00:00Z')
  await journal.close()
  expect(await revisionsIn(journal.lines())).toEqual([2, 3])
})

it('writes a change once, and retries later if the disk write fails', async () => {
  const folder = newFolder()
  writeFileSync(join(folder, 'changes'), '')
  const failed = new Promise<ReturnType<typeof openChangeJournal>>(resolve => {
    const opened = openChangeJournal(
      folder,
      'till',
      Object.create(quietLog, { error: { value: () => resolve(opened) } }),
    )
    opened.note(change(1))
  })
  const journal = await failed
  rmSync(join(folder, 'changes'))
  for (const revision of [1, 2, 2]) journal.note(change(revision))
  await journal.close()
  expect(await revisionsIn(openChangeJournal(folder, 'till', quietLog).lines())).toEqual([1, 2])
})

it('skips an unreadable file and keeps reading', async () => {
  const folder = newFolder()
  mkdirSync(join(folder, 'changes', '2026-02-01.x.command.ndjson'), { recursive: true })
  const journal = openChangeJournal(folder, 'till', quietLog)
  journal.note(change(1))
  await journal.close()
  expect(await revisionsIn(journal.lines())).toEqual([1])
})

it('loses no line that is appended while a journal is rewritten', async () => {
  const path = join(newFolder(), 'journal.ndjson')
  const file = await openJournalFile<JournalledChange>(path)
  let count = 0
  while (count < 2_000) file.append(change(count++, { houseId: 'Éirinn' }))
  let isDone = false
  const rewritten = file
    .rewrite(line => ({ ...line, houseId: 'a' }))
    .finally(() => {
      isDone = true
    })
  while (!isDone) {
    file.append(change(count++))
    await new Promise(resolve => setTimeout(resolve))
  }
  await rewritten
  await file.close()
  const lines: JournalledChange[] = []
  for await (const line of linesOf<JournalledChange>(path)) lines.push(line)
  expect(lines).toEqual(Array.from({ length: count }, (_, n) => change(n)))
})

it('writes a change without waiting for a rewrite, and still finds the last one afterwards', async () => {
  const folder = join(newFolder(), 'changes')
  const journal = openChangeJournal(join(folder, '..'), 'till', quietLog)
  const last = 5_000
  for (let revision = 1; revision <= last; revision++) journal.note(change(revision))
  let written = ''
  await journal.rewrite(line => line)
  await journal.rewrite(line => line)
  expect(await revisionsIn(journal.lastLines())).toContain(last)
  await journal.rewrite(line => {
    if (line.revision === 1) journal.note(change(last + 1))
    if (line.revision === last)
      for (const name of readdirSync(folder)) written += readFileSync(join(folder, name), 'utf8')
    return line
  })
  await journal.close()
  expect(written.includes(`"revision":${last + 1}`)).toBe(true)
})

it('replays the history of the newest restore epoch before changes left behind by an earlier restore', () => {
  const later = { eraId: 'b', past: { a: 9 } }
  const all = [change(10), change(501, later), change(9), change(500, later), change(11), change(8)]
  expect(inReplayOrder(all).map(({ revision }) => revision)).toEqual([8, 9, 500, 501, 10, 11])
})
