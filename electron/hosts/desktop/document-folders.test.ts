import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { documentFolders } from './document-folders'

it('removes tickets left by a shutdown at start-up, but not those of another running till', () => {
  const temporary = mkdtempSync(join(tmpdir(), 'box-office-temporary-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(temporary, { recursive: true })
  })
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary)
  const [own, others] = [documentFolders('till').add(), documentFolders('other-till').add()]
  writeFileSync(join(own, 'tickets-T01-000007.pdf'), '%PDF-')
  const [ofEarlierRelease, foreign] = [
    join(temporary, 'box-office-documents-a1B2c3'),
    join(temporary, 'letters'),
  ]
  for (const old of [ofEarlierRelease, foreign]) {
    mkdirSync(old)
    utimesSync(old, 0, 0)
  }
  documentFolders('till')
  expect([own, ofEarlierRelease, others, foreign].map(existsSync)).toEqual([false, false, true, true])
})
