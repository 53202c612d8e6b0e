import { createRouterClient } from '@orpc/server'
import type { TerminalClient } from '#shared/contract/index'
import type { App } from '../app'
import type { ClusterAccess } from '../cluster/access/model'
import { launch } from '../hosting/launch'

export interface LaunchedApp extends AsyncDisposable {
  app: App
  page: TerminalClient
}

/**
 * The application as a host starts it, with a page: on the cluster that is given, else on that of its data folder, of so
 * many nodes where it is new. It can sell.
 */
export async function launchApp(...how: Parameters<typeof beginApp>): Promise<LaunchedApp> {
  const begun = await beginApp(...how)
  await begun.app.ready.catch(async (failure: unknown) => {
    await begun[Symbol.asyncDispose]()
    throw failure
  })
  return begun
}

/** The same while it still comes up. */
export async function beginApp(
  dataDir: string,
  cluster: ClusterAccess = { endpoints: [] },
  nodes: 1 | 3 = 1,
): Promise<LaunchedApp> {
  const flags = { dataDir, cluster, headless: true, port: 0, demo: false, nodes } as const
  const launched = await launch(flags, 'browser', '0.0.0-test')
  if (launched.outcome !== 'owned') throw new Error('the folder is ours')
  const app = launched.start()
  const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  return { app, page, [Symbol.asyncDispose]: launched.close }
}
