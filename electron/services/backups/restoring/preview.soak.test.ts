import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { connect } from '../../../cluster/etcd/connection'
import { defaultNamespace as namespace } from '../../../data/keyspace'
import { firstOf } from '../../../tools/testing/foyer'
import { launchApp } from '../../../tools/testing/launched-app'
import { quietLog as log } from '../../../tools/testing/log'
import { admin } from '../../../tools/testing/printing-till'
import { step } from '../../../tools/testing/restored-trade'
import { untilRecovered } from '../../../tools/testing/restoring-venue'
import { newSale, seats } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'
import type { ChosenBackup } from './files'

const lastVerifiedAt = async (page: TerminalClient) =>
  (await firstOf(page.backups.state())).lastVerified?.takenAt

async function backUp(page: TerminalClient) {
  const before = await lastVerifiedAt(page)
  await page.backups.backUp()
  for await (const { task, backups } of await page.backups.state())
    if (!task && backups[0]?.takenAt !== before) break
  const { folder, backups } = await firstOf(page.backups.state())
  return { chosen: { folder, name: backups[0]?.name ?? '' }, takenAt: backups[0]?.takenAt }
}

async function restore(page: TerminalClient, chosen: ChosenBackup) {
  const restoreId = newId()
  await page.rescue.restore({ ...chosen, restoreId })
  const progress = () => page.rescue.progress({ restoreId })
  await expect.poll(progress, untilRecovered).toMatchObject({ is: 'done' })
  await vi.waitFor(
    () => page.session.signIn({ username: admin.username, password: admin.password }),
    untilRecovered,
  )
  return progress()
}

it('gives the same counts before and after, keeps the newest verified backup, and detects a backup that is ahead of the venue', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-preview-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await using till = await launchApp(join(folder, 'till'))
  const { page } = till
  const keys = connect({ endpoints: await till.app.endpoints, namespace, seed: 'test', log })
  await openSmallVenue(keys).finally(() => keys.close())
  await page.session.setUp({ ...step(), ...admin })
  const older = await backUp(page)
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  const { order } = await page.selling.beginPayment({
    ...sale,
    payments: [{ method: 'card', amountMinor: 40_00 }],
  })
  const paymentId = order.payments[0]?.paymentId ?? ''
  await page.orders.settlePayment({
    ...step(),
    orderId: order.orderId,
    paymentId,
    by: 'device',
    outcome: 'charged',
  })
  // Backup names have a resolution of one second.
  await vi.waitUntil(() => Date.now() > Date.parse(older.takenAt ?? '') + 1_000, untilRecovered)
  const newer = await backUp(page)

  const { lacks, hasMore } = await page.rescue.preview(older.chosen)
  expect.soft(hasMore).toBe(false)
  const cameBack = lacks.reduce((sum, { back }) => sum + back, 0)
  expect.soft(await restore(page, older.chosen)).toMatchObject({ cameBack })
  expect.soft(await lastVerifiedAt(page)).toBe(newer.takenAt)

  await using fresh = await launchApp(join(folder, 'new'))
  await restore(fresh.page, older.chosen)
  expect.soft(await lastVerifiedAt(fresh.page)).toBe(older.takenAt)
  expect(await fresh.page.rescue.preview(newer.chosen)).toMatchObject({ hasMore: true })
}, 300_000)
