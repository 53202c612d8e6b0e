import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { closeWith, openShift } from '../../tools/testing/drawer-venue'
import { quietLog as log } from '../../tools/testing/log'
import { createApp } from '.'

const soon = { timeout: 60_000, interval: 100 }

/** Starts an attended till with one node. */
function startAttended(dataDir: string) {
  const app = createApp({ dataDir, nodes: 1, isAttended: true, version: '0.0.0-test', log })
  const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  return { app, page }
}

it('rebuilds the nodes from a backup when none of them has good data', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'rescue-'))
  onTestFinished(() => rmSync(dataDir, { recursive: true, force: true, maxRetries: 5 }))
  const first = startAttended(dataDir)
  await first.app.ready
  await expect(first.page.rescue.rebuild()).rejects.toMatchObject({ code: 'STARTING' })
  const admin = { username: 'ines', name: 'Ines', password: 'a long password' }
  await first.page.session.setUp({ operationId: newId(), ...admin })
  await first.page.backups.backUp()
  for await (const { backups } of await first.page.backups.state()) if (backups[0]?.found) break
  await closeWith(first.page, await openShift(first.page, 1, 10_00), 10_00)
  await first.app.close()

  writeFileSync(join(dataDir, 'etcd', 'node-1', 'data', 'member', 'snap', 'db'), 'not a database')
  const { app, page } = startAttended(dataDir)
  onTestFinished(() => app.close())
  await vi.waitFor(() => page.rescue.backups({}), soon)
  await expect(page.rescue.rebuild()).rejects.toMatchObject({
    code: 'RESCUE_FAILED',
    data: {
      detail: { english: 'Every node on this computer has corrupt data. Restore a backup instead.' },
    },
  })
  await expect(page.rescue.backups({ folder: '/no/such/disk' })).rejects.toMatchObject({
    code: 'RESCUE_FAILED',
    data: { detail: { english: '/no/such/disk does not exist.' } },
  })
  const { folder, backups: found } = await page.rescue.backups({})
  const elsewhere = join(dataDir, 'other-disk')
  cpSync(folder, elsewhere, { recursive: true })
  await expect(page.rescue.restore({ folder: elsewhere, name: 'none' })).rejects.toMatchObject({
    code: 'NOT_FOUND',
  })
  const chosen = { folder: elsewhere, name: found[0]?.name ?? '' }
  const { lacks, ...preview } = await page.rescue.preview(chosen)
  expect(preview).toMatchObject({
    knownFrom: 'journal',
    comesBack: 'changes',
    replaces: undefined,
    tills: [],
  })
  expect(lacks[0]).toMatchObject({ kind: 'z-reports', count: 1, back: 1 })
  const restoreId = newId()
  await page.rescue.restore({ ...chosen, restoreId })
  const cameBack = lacks.reduce((sum, { back }) => sum + back, 0)
  await expect
    .poll(() => page.rescue.progress({ restoreId }), soon)
    .toEqual({ is: 'done', cameBack, toDecide: 0, awaited: [] })
  expect(await page.system.welcome()).toMatchObject({ empty: false, terminalId: 'T01' })
  await app.close()

  rmSync(join(dataDir, 'etcd', 'node-1', 'data'), { recursive: true })
  await expect(createApp({ dataDir, nodes: 1, version: '0.0.0-test', log }).ready).rejects.toThrow(
    'The data for all nodes on this computer is missing. Start the application without --headless',
  )
  const third = startAttended(dataDir)
  onTestFinished(() => third.app.close())
  await vi.waitFor(() => third.page.rescue.nodes(), soon)
  expect(await third.page.rescue.nodes()).toEqual({ nodes: [{ name: 'node-1', data: 'none' }] })
  expect((await third.page.rescue.backups({})).backups).toHaveLength(1)
  await third.page.rescue.beginAnew()
  await third.app.ready
  expect(await third.page.system.welcome()).toMatchObject({ empty: true })
  const aside = readdirSync(dataDir).find(name => name.startsWith('house-until-')) ?? ''
  expect(readdirSync(join(dataDir, aside))).toEqual(expect.arrayContaining(['backups', 'journal.ndjson']))
}, 180_000)
