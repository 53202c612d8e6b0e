import { join } from 'node:path'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { allUnder } from '../../../cluster/etcd/all-under'
import { prepareReplacement } from '../../../cluster/etcd/backup/replace-cluster'
import { saveSnapshot } from '../../../cluster/etcd/backup/snapshot-file'
import { connect } from '../../../cluster/etcd/connection'
import { obtainEtcd, startLocalCluster } from '../../../cluster/etcd/local'
import { oldestKept } from '../../../cluster/etcd/watch'
import { sharedNow } from '../../bench/clock'
import { quietLog as log } from '../../testing/log'
import { applied, type ChaosKeyspace } from '../checker/world'
import type { HistoryStep } from '../history'
import { observe } from '../observer'
import type { Restore } from '../options'
import { patiently } from '../patiently'
import type { Age } from './history'

const namespace = 'campaign/'

/** Starts the embedded cluster, with an observer for each restore epoch. Backup and restore work as in the application. */
export async function startRestoredCluster(folder: string, size: 1 | 3 | 5) {
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  const own = { dataDir: join(folder, 'nodes'), binary, log }
  const backup = join(folder, 'backup.db')
  let nodes = await startLocalCluster({ ...own, nodes: size })
  const endpoints = [...nodes.endpoints]
  const direct = connect({ endpoints, namespace, seed: 'campaign', log })
  const newest = async () => (await patiently(() => direct.range('', '\0', { limit: 1 }))).revision
  const ages: Age[] = []
  const world: ChaosKeyspace = new Map()

  async function beginAge(after?: Restore) {
    const revision = await patiently(async () => oldestKept(direct, 1, await newest()))
    const kvs = await patiently(() => allUnder(direct, '', { revision }))
    const age: Age = { after, steps: [], endedAt: Number.POSITIVE_INFINITY }
    const onStep = (step: HistoryStep) => {
      age.steps.push(step)
      applied(world, step)
    }
    ages.push(age)
    world.clear()
    onStep({
      revision,
      at: sharedNow(),
      changes: kvs.map(({ key, value, leaseId }) => ({ key, value, leaseId })),
    })
    return { age, observer: observe({ endpoints, namespace, from: revision + 1, onStep }) }
  }
  let now = await beginAge()

  async function endAge(): Promise<void> {
    await nodes.stop()
    now.age.endedAt = sharedNow()
    await now.observer[Symbol.asyncDispose]()
  }
  const observed = async () => now.observer.reached(await newest(), 60_000)

  return {
    endpoints,
    namespace,
    direct,
    ages,
    /** The observer's current view of the store. */
    world,
    /** Waits until the observer has every revision so far. @throws if it has missed one */
    observed,
    backUp: () => saveSnapshot(direct, backup),
    /** Resolves when the nodes respond again, before recovery begins. */
    async restore(kind: Restore, onStop: () => void): Promise<void> {
      await prepareReplacement(backup, { ...own, revision: 0, seen: await newest(), at: new Date() })
      await observed()
      onStop()
      await endAge()
      nodes = await startLocalCluster({ ...own, nodes: size })
      now = await beginAge(kind)
    },
    async [Symbol.asyncDispose]() {
      direct.close()
      await endAge()
    },
  }
}
export type RestoredCluster = Awaited<ReturnType<typeof startRestoredCluster>>
