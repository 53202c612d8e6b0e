import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { databasePath, quotaFor } from './database-size'

it.each([
  [1, 1_000],
  [500, 1_000],
  [501, 2_000],
  [1_001, 4_000],
])('gives a database of %s bytes a quota of %s', (fileBytes, quotaBytes) => {
  const dataPath = mkdtempSync(join(tmpdir(), 'box-office-quota-'))
  onTestFinished(() => rmSync(dataPath, { recursive: true }))
  mkdirSync(dirname(databasePath(dataPath)), { recursive: true })
  writeFileSync(databasePath(dataPath), '')
  truncateSync(databasePath(dataPath), fileBytes)
  expect(quotaFor(dataPath, 'member', 1_000)).toBe(quotaBytes)
})

it('gives a joining node a larger quota than a venue whose quota has doubled twice', () => {
  const empty = join(tmpdir(), 'box-office-no-such-node')
  expect(quotaFor(empty, 'newcomer')).toBeGreaterThan(4 * quotaFor(empty, 'founder'))
})
