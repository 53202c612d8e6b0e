import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { ReportName } from '#shared/reports/reports'
import type { Warehouse } from '../../data/warehouse'
import { writeSummary } from '../../data/warehouse/summary'
import { problemOf } from '../../data/warehouse/summary/write-new'
import { quietLog } from '../../tools/testing/log'
import { keepSummaries, type Summaries, type WrittenSummary } from './summaries'

let home: string
let folder: string
let now: number
let elapsedMs: number
let written: WrittenSummary | undefined
let summaries: Summaries

/** A Dublin venue whose business day begins at 04:00. It sold in two currencies on 16 December, and only one otherwise. */
const read: Warehouse['read'] = async questions =>
  questions.map(({ names, filter }) => {
    const currency = filter.currency ?? 'EUR'
    const sold = currency === 'EUR' || filter.from === '2026-12-16'
    const rows = (name: ReportName) => {
      if (name === 'overview') return [[2, 2_000, 0, 2_000, 1, 0]]
      return name === 'received' && sold ? [['cash', 1, 2_000, 0, 2_000]] : []
    }
    return {
      revision: 7,
      at: new Date(now).toISOString(),
      currency,
      currencies: ['EUR', 'GBP'],
      reports: names.map(name => ({ name, rows: rows(name) })),
    }
  })

const write = async (next: WrittenSummary) => {
  written = next
}
const start = (into: string | undefined) => {
  void summaries?.close()
  summaries = keepSummaries({
    folder: into,
    venue: () => ({ timeZone: 'Europe/Dublin', businessDayStartsAt: '04:00' }),
    written: { read: async () => written, write },
    connection: { range: async () => ({ kvs: [], count: 0, more: false, revision: 7, clusterId: 'a' }) },
    warehouse: {
      writeSummary: plan => writeSummary(read, plan),
      state: () => ({ phase: 'live', revision: 7 }),
      changed: async () => {},
    },
    clock: { now: () => now, monotonic: () => elapsedMs, after: () => () => {} },
    replica: { state: { settings: new Map(), presences: new Map() } },
    terminalId: 'T01',
    log: quietLog,
  })
}
const at = (instant: string) => {
  now = Date.parse(instant)
}
const fileOf = (day: string) => `box-office ${day}.xlsx`

beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'box-office-summaries-'))
  folder = join(home, 'summaries')
  await mkdir(folder)
  written = undefined
  elapsedMs = 0
  at('2026-12-17T12:00:00Z')
  start(folder)
})

afterEach(async () => {
  void summaries.close()
  await rm(home, { recursive: true, force: true })
})

describe('the daily summary', () => {
  it('is written when the business day has ended at every till, starting with yesterday', async () => {
    await summaries.look()
    expect(await readdir(folder)).toEqual([fileOf('2026-12-16')])
    expect(summaries.state()).toEqual({ folder, writtenUntil: '2026-12-16' })
    at('2026-12-18T04:04:00Z')
    await summaries.look()
    expect(await readdir(folder)).toHaveLength(1)
    at('2026-12-18T04:05:00Z')
    await summaries.look()
    expect(await readdir(folder)).toEqual([fileOf('2026-12-16'), fileOf('2026-12-17')])
  })

  it('has a sheet for each report, and extra sheets for another currency used that day', async () => {
    await summaries.look()
    const parts = unzipSync(await readFile(join(folder, fileOf('2026-12-16'))))
    const names = strFromU8(parts['xl/workbook.xml'] ?? new Uint8Array()).matchAll(
      /<sheet [^>]*name="([^"]*)"/g,
    )
    const questions = [
      'Overview',
      'By production',
      'By event',
      'By ticket type',
      'By method',
      'By seller',
      'Corrections',
      'Extras',
    ]
    expect([...names].map(([, name]) => name)).toEqual([
      ...questions,
      ...questions.map(name => `${name} GBP`),
    ])
  })

  it('catches up on days when this till was off, up to the last 31', async () => {
    written = { folder, day: Date.parse('2026-12-13') / 86_400_000 }
    await summaries.look()
    expect(await readdir(folder)).toEqual(['2026-12-14', '2026-12-15', '2026-12-16'].map(fileOf))
    at('2027-03-01T12:00:00Z')
    start(folder)
    await summaries.look()
    const all = await readdir(folder)
    expect(all).toHaveLength(3 + 31)
    expect(all[3]).toBe(fileOf('2027-01-29'))
  })

  it('never overwrites an existing file', async () => {
    await writeFile(join(folder, fileOf('2026-12-16')), 'somebody’s')
    await summaries.look()
    expect(await readFile(join(folder, fileOf('2026-12-16')), 'utf8')).toBe('somebody’s')
    expect(summaries.state()).toMatchObject({ writtenUntil: '2026-12-16' })
    expect(await readdir(folder)).toHaveLength(1)
  })

  it('waits for a missing folder, and is written when it appears', async () => {
    await rm(folder, { recursive: true })
    await summaries.look()
    expect(summaries.state()).toEqual({ folder, problem: 'missing' })
    await mkdir(folder)
    await summaries.look()
    expect(await readdir(folder)).toEqual([])
    elapsedMs = 60_000
    await summaries.look()
    expect(summaries.state()).toEqual({ folder, writtenUntil: '2026-12-16' })
  })

  it('goes to the most recently chosen folder, and is not written without one', async () => {
    const other = join(home, 'other')
    await mkdir(other)
    summaries.writeTo(undefined)
    await summaries.look()
    summaries.writeTo(other)
    await summaries.look()
    expect([await readdir(folder), await readdir(other)]).toEqual([[], [fileOf('2026-12-16')]])
  })
})

it.each([
  ['ENOSPC', 'full'],
  ['EDQUOT', 'full'],
  ['EACCES', 'denied'],
  ['EROFS', 'denied'],
  ['ENOTDIR', 'missing'],
  ['EIO', 'failed'],
])('treats %s as a folder that is %s', (code, problem) => {
  expect(problemOf(Object.assign(new Error(), { code }))).toBe(problem)
})
