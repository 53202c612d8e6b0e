import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import type { TerminalClient } from '#shared/contract/index'
import { type App, createApp } from '../../application/startup'
import type { PageFiles } from '../../application/web/serving/page-files'
import type { Clock } from '../../platform/clock'
import type { TestCluster } from './cluster'
import { quietLog } from './log'

export interface TestApp extends AsyncDisposable {
  readonly app: App
  readonly dataDir: string
  /** Creates a client for a new page. The client calls the router without a transport. */
  page(): TerminalClient
}

/** Starts the whole application on a running cluster, without a host. */
export async function startApp(
  cluster: Pick<TestCluster, 'endpoints'>,
  options: {
    namespace: string
    dataDir?: string
    endpoints?: string[]
    clock?: Clock
    stripeAt?: string | undefined
    files?: PageFiles | undefined
  },
): Promise<TestApp> {
  const dataDir = options.dataDir ?? (await mkdtemp(join(tmpdir(), 'box-office-app-')))
  const { namespace, endpoints = cluster.endpoints, clock, stripeAt, files } = options
  const app = createApp({
    dataDir,
    endpoints,
    namespace,
    clock,
    stripeAt,
    files,
    log: quietLog,
    version: '0.0.0-test',
  })
  const started: TestApp = {
    app,
    dataDir,
    page: () => createRouterClient(app.router, { context: app.openPage() }),
    async [Symbol.asyncDispose]() {
      await app.close()
      if (!options.dataDir) await rm(dataDir, { recursive: true, force: true })
    },
  }
  await app.ready.catch(async (failure: unknown) => {
    await started[Symbol.asyncDispose]()
    throw failure
  })
  return started
}
