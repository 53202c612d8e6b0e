import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { prepareReplacement } from '../../../cluster/etcd/backup/replace-cluster'
import { saveSnapshot } from '../../../cluster/etcd/backup/snapshot-file'
import { obtainEtcd, startLocalCluster } from '../../../cluster/etcd/local'
import { startCluster } from '../../../tools/testing/cluster'
import { launchApp } from '../../../tools/testing/launched-app'
import { quietLog as log } from '../../../tools/testing/log'
import { cash, newSale, seats } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'

const who = { username: 'ines', password: 'a long password' }

it('keeps its identity in a venue restored at new addresses, and recovers the data that the venue lost', {
  timeout: 120_000,
}, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-known-'))
  const [dataDir, elsewhere, path] = [join(folder, 'till'), join(folder, 'elsewhere'), join(folder, 'one.db')]
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  await using before = await startCluster()
  const keys = before.connection()
  const { namespace } = keys
  await openSmallVenue(keys)
  const here = { endpoints: before.endpoints, namespace }
  {
    await using first = await launchApp(join(folder, 'other'), here)
    await first.page.session.setUp({ operationId: newId(), name: 'Ines', ...who })
  }
  const sale = newSale()
  {
    await using till = await launchApp(dataDir, here)
    await till.page.session.signIn(who)
    expect(await till.page.system.welcome()).toMatchObject({ terminalId: 'T02' })
    await saveSnapshot(keys, path)
    await till.page.selling.hold({ ...sale, wanted: seats(1) })
    await till.page.selling.commit({ ...sale, payments: cash(40_00) })
  }

  await prepareReplacement(path, { dataDir: elsewhere, binary, revision: 0, at: new Date(), log })
  const after = await startLocalCluster({ dataDir: elsewhere, nodes: 1, binary, log })
  try {
    {
      await using till = await launchApp(dataDir, here)
      await till.page.session.signIn(who)
      const access = { endpoints: [...after.endpoints], namespace }
      expect(await till.page.access.save({ access })).toMatchObject({ saved: true })
    }
    await using till = await launchApp(dataDir)
    await till.page.session.signIn(who)
    expect(await till.page.system.welcome()).toMatchObject({ terminalId: 'T02' })
    const { rows } = await till.page.orders.find({ of: { by: 'text', text: 'T02-000001' } })
    expect(rows).toMatchObject([{ orderId: sale.orderId, status: 'sold' }])
  } finally {
    await after.stop()
    await rm(folder, { recursive: true, force: true })
  }
})
