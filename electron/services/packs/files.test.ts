import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { savedPacksIn } from './files'

it('lists the packs by start time', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'packs-'))
  onTestFinished(() => rm(dataDir, { recursive: true }))
  await mkdir(join(dataDir, 'packs'))
  for (const [eventId, title] of Object.entries({ a: '22:30', b: '15:00', c: '19:30' })) {
    const start = `2026-03-12T${title}:00.000Z`
    const pack = { v: 1, eventId, at: start, start, edition: 1, windows: [], bundle: { title } }
    await writeFile(join(dataDir, 'packs', `${eventId}.json`), JSON.stringify(pack))
  }
  const { packs } = await savedPacksIn(dataDir).list()
  expect(packs.map(({ title }) => title)).toEqual(['15:00', '19:30', '22:30'])
})
