import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { defaultCacheDir } from '../../cluster/data-folder'
import { connect } from '../../cluster/etcd/connection'
import { obtainEtcd, startLocalCluster } from '../../cluster/etcd/local'
import { startApp } from '../../tools/testing/app'
import { quietLog as log } from '../../tools/testing/log'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { openSmallVenue } from '../../tools/testing/venue'

const namespace = 'house/'
const who = { username: 'ines', name: 'Ines', password: 'a long password' }

it('recovers missing changes when a running till’s nodes restart with older data', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-back-'))
  const [dataDir, older] = [join(folder, 'nodes'), join(folder, 'older')]
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  const startNodes = () => startLocalCluster({ dataDir, nodes: 1, binary, log })
  let nodes = await startNodes()
  const keys = connect({ endpoints: nodes.endpoints, namespace, seed: 'test', log })
  await openSmallVenue(keys)
  const till = await startApp(nodes, { namespace })
  try {
    const page = till.page()
    await page.session.setUp({ operationId: newId(), ...who })
    const sell = async (slot: number) => {
      const sale = newSale()
      await page.selling.hold({ ...sale, wanted: seats(slot) })
      return (await page.selling.commit({ ...sale, payments: cash(40_00) })).order
    }
    await sell(0)
    await nodes.stop()
    await cp(dataDir, older, { recursive: true })
    nodes = await startNodes()
    await sell(1)
    await sell(2)

    await nodes.stop()
    await rm(dataDir, { recursive: true })
    await cp(older, dataDir, { recursive: true })
    nodes = await startNodes()
    // This is not a restore. The cluster keeps its identity but has lost its latest changes. Even the very next sale must
    // not get a seat that was already sold.
    await expect(sell(1)).rejects.toMatchObject({ code: expect.stringMatching(/SEAT_TAKEN|NO_QUORUM/) })
    for await (const { recovered } of await page.backups.state()) if (recovered?.changes === 2) break
    await expect(sell(1)).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
    expect((await sell(3)).number).toBe('T01-000004')
    expect(await auditKeyspace(keys)).toMatchObject({ orders: 4, violations: [] })
  } finally {
    await till[Symbol.asyncDispose]()
    keys.close()
    await nodes.stop()
    await rm(folder, { recursive: true, force: true })
  }
}, 120_000)
