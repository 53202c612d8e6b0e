import { afterAll, beforeAll, expect } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { serveApi } from './api-venue'
import { startApp, type TestApp } from './app'
import { openSmallVenue } from './venue'
import { workerCluster } from './worker-cluster'

const chief = { username: 'ines', password: 'lighthouse-7' }

export interface ApiTill {
  running: TestApp
  /** A page with an admin signed in. */
  admin: TerminalClient
  api: string
}

/** Sets up the small venue and a till that serves the API, shared by the calling file's tests. The data is audited at the end. */
export function apiVenue() {
  const started: TestApp[] = []
  const venue = {
    keys: undefined as unknown as Connection,
    till: undefined as unknown as ApiTill,
    /** @param dataDir the data folder of a stopped till that is to be restarted */
    async start(dataDir?: string): Promise<ApiTill> {
      const { namespace } = venue.keys
      const running = await startApp(await workerCluster(), { namespace, ...(dataDir && { dataDir }) })
      const admin = running.page()
      if (started.push(running) > 1) await admin.session.signIn(chief)
      else await admin.session.setUp({ ...chief, name: 'Ines Calder', operationId: newId() })
      return { running, admin, api: await serveApi(admin) }
    },
    all: async (prefix: string) => (await venue.keys.range(prefix, `${prefix}~`)).kvs,
    trailOf: async (actor: string) =>
      (await venue.all('audit:')).map(keyspace.audit.read).filter(record => record.actor === actor),
  }
  beforeAll(async () => {
    const cluster = await workerCluster()
    venue.keys = cluster.connection(cluster.freshNamespace())
    await openSmallVenue(venue.keys)
    venue.till = await venue.start()
  })
  afterAll(async () => {
    const { violations } = await auditKeyspace(venue.keys)
    for (const running of started.reverse()) await running[Symbol.asyncDispose]()
    expect(violations).toEqual([])
  })
  return venue
}
