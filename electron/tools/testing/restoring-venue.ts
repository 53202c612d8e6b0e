import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { MissingSales } from '#shared/backups/lost-sale'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { defaultCacheDir } from '../../cluster/data-folder'
import { allUnder } from '../../cluster/etcd/all-under'
import { prepareReplacement } from '../../cluster/etcd/backup/replace-cluster'
import { saveSnapshot } from '../../cluster/etcd/backup/snapshot-file'
import { connect } from '../../cluster/etcd/connection'
import { obtainEtcd, startLocalCluster, startRestartable } from '../../cluster/etcd/local'
import { type Clock, systemClock } from '../../platform/clock'
import { readRestoreEpoch } from '../../services/backups/recovery/restore-epoch'
import { startApp, type TestApp } from './app'
import { quietLog as log } from './log'
import { admin } from './printing-till'
import { openSmallVenue } from './venue'

const namespace = 'house/'
export const dayMs = 86_400_000
export const untilRecovered = { timeout: 60_000, interval: 100 }

export interface RestoringTill {
  /** A page with an admin signed in. */
  page: TerminalClient
  dataDir: string
  stop(): Promise<void>
}

/**
 * The small venue on a standalone node, so that any till can be offline when a real backup is restored. The tills' clocks
 * start at noon. The data is audited at the end.
 */
export async function startRestoringVenue(floor?: number) {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-restoring-'))
  const nodesDir = join(folder, 'nodes')
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  const nodes = await startRestartable(() => startLocalCluster({ dataDir: nodesDir, nodes: 1, binary, log }))
  const endpoints = [...nodes.endpoints]
  const keys = connect({ endpoints, namespace, seed: 'test', log })
  await openSmallVenue(keys, floor)
  let aheadMs = dayMs / 2 - (Date.now() % dayMs)
  const clock: Clock = { ...systemClock, now: () => Date.now() + aheadMs }
  const apps = new Set<TestApp>()
  let isSetUp = false
  let restores = 0

  const venue = {
    keys,
    endpoints,
    clock,
    folder,
    moveClocks(byMs: number): void {
      aheadMs += byMs
    },
    /** @param name the name of the till's data folder. Reusing a name restarts the same till. */
    async start(name: string, stripeAt?: string): Promise<RestoringTill> {
      const dataDir = join(folder, name)
      const app = await startApp({ endpoints }, { namespace, dataDir, clock, stripeAt })
      apps.add(app)
      const page = app.page()
      if (isSetUp) await page.session.signIn({ username: admin.username, password: admin.password })
      else await page.session.setUp({ ...admin, operationId: newId() })
      isSetUp = true
      return {
        page,
        dataDir,
        stop: async () => void (apps.delete(app) && (await app[Symbol.asyncDispose]())),
      }
    },
    async backUp(): Promise<string> {
      const path = join(folder, `${newId()}.db`)
      await saveSnapshot(keys, path)
      return path
    },
    /** Resolves when the node responds again, before recovery begins. */
    async replaceBy(path: string): Promise<void> {
      const { revision: seen } = await readRestoreEpoch(keys)
      // The old folder is renamed with a timestamp in seconds, so no two restores can happen in the same second.
      const at = new Date(Date.now() + 1_000 * restores++)
      await prepareReplacement(path, { dataDir: nodesDir, binary, revision: 0, seen, at, log })
      await nodes.restart()
    },
    async recovered(): Promise<void> {
      const isOver = () =>
        readRestoreEpoch(keys).then(({ era: restoreEpoch, wentBack }) => !wentBack && !restoreEpoch?.round)
      await expect.poll(isOver, untilRecovered).toBe(true)
    },
    restore: (path: string): Promise<void> => venue.replaceBy(path).then(venue.recovered),
    /** The persistent keys under a prefix, with their values. */
    async stored(prefix = ''): Promise<Record<string, string>> {
      const kvs = (await allUnder(keys, prefix)).filter(({ leaseId }) => leaseId === undefined)
      return Object.fromEntries(kvs.map(({ key, value }) => [key, value]))
    },
    async [Symbol.asyncDispose]() {
      const { violations } = await auditKeyspace(keys)
      for (const app of apps) await app[Symbol.asyncDispose]()
      keys.close()
      await nodes.stop()
      await rm(folder, { recursive: true, force: true })
      expect(violations).toEqual([])
    },
  }
  return venue
}
export type RestoringVenue = Awaited<ReturnType<typeof startRestoringVenue>>

export async function missingAt({ page }: Pick<RestoringTill, 'page'>): Promise<MissingSales> {
  for await (const missing of await page.backups.missing()) return missing
  throw new Error('the feed ended')
}
