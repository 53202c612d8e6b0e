import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { defaultCacheDir } from '../../cluster/data-folder'
import { connect } from '../../cluster/etcd/connection'
import { obtainEtcd, startLocalCluster } from '../../cluster/etcd/local'
import { readOrDrawCluster } from '../../cluster/etcd/local/cluster-file'
import { quietLog as log } from '../../tools/testing/log'
import { createApp } from '.'

const connectTo = (endpoints: readonly string[]) => connect({ endpoints, namespace: 'house/', seed: '', log })

it('cleans up after an interrupted cluster resize at start-up', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-cut-short-'))
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  const cluster = await startLocalCluster({ dataDir, nodes: 1, binary, log })
  const before = connectTo(cluster.endpoints)
  const { peerUrl } = await cluster.addNode()
  await before.care.addLearner(peerUrl)
  // Another node, which is never registered as a member.
  await cluster.addNode()
  before.close()
  await cluster.stop()

  const app = createApp({ dataDir, log, version: '0.0.0' })
  await app.ready
  const after = connectTo((await app.endpoints).slice(0, 1))
  await expect.poll(async () => (await after.care.members()).length, { timeout: 20_000 }).toBe(1)
  const nodesHere = async () => (await readOrDrawCluster(dataDir, 1)).nodes.map(({ name }) => name)
  await expect.poll(nodesHere, { timeout: 20_000 }).toEqual(['node-1'])
  after.close()
  await app.close()
  await rm(dataDir, { recursive: true, force: true, maxRetries: 20 })
})
