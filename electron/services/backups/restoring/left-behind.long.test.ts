import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { allUnder } from '../../../cluster/etcd/all-under'
import { saveSnapshot } from '../../../cluster/etcd/backup/snapshot-file'
import { connect } from '../../../cluster/etcd/connection'
import { keyspace, defaultNamespace as namespace } from '../../../data/keyspace'
import { launchApp } from '../../../tools/testing/launched-app'
import { quietLog as log } from '../../../tools/testing/log'
import { admin } from '../../../tools/testing/printing-till'
import { step } from '../../../tools/testing/restored-trade'
import { untilRecovered } from '../../../tools/testing/restoring-venue'
import { newSale, seats } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'
import { mailWrites } from '../../mail/outbox'

it('lists the baskets that will be lost and, without a mail server, marks only attempted emails as uncertain', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-left-behind-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await using till = await launchApp(join(folder, 'till'), { endpoints: [] })
  const keys = connect({ endpoints: await till.app.endpoints, namespace, seed: 'test', log })
  onTestFinished(() => keys.close())
  await openSmallVenue(keys)
  await till.page.session.setUp({ ...step(), ...admin })
  async function putAside(customerName: string, ...slots: number[]) {
    const sale = newSale()
    await till.page.selling.hold({ ...sale, wanted: seats(...slots) })
    await till.page.baskets.putAside({ basketId: sale.basketId, newBasketId: newId(), customerName })
  }
  const at = new Date().toISOString()
  const message = { about: newId(), kind: 'order', data: {}, queuedAt: at, changedAt: at, dueAt: at }
  const success = [0, 1].flatMap(tries =>
    mailWrites(undefined, { ...message, mailId: newId(), state: 'waiting', tries }),
  )
  await keys.txn({ compare: [], success })
  await vi.waitUntil(() => keys.get(keyspace.config.outbox.key()), untilRecovered)
  await putAside('Early', 0)
  const chosen = { folder, name: 'house.db' }
  await saveSnapshot(keys, join(folder, chosen.name))
  await putAside('Byrne', 1, 2)

  expect.soft((await till.page.rescue.preview(chosen)).aside).toEqual([{ customerName: 'Byrne', tickets: 2 }])
  const restoreId = newId()
  await till.page.rescue.restore({ ...chosen, restoreId })
  await expect
    .poll(() => till.page.rescue.progress({ restoreId }), untilRecovered)
    .toMatchObject({ is: 'done', uncertainMail: 1 })
  const { mail, basket } = keyspace
  const states = (await allUnder(keys, mail.prefix())).map(kv => mail.read(kv).state)
  expect(states).toEqual(['waiting', 'uncertain'])
  const kept = (await allUnder(keys, basket.prefix())).map(kv => basket.read(kv).aside)
  expect(kept).toEqual([{ customerName: 'Early' }])
}, 180_000)
