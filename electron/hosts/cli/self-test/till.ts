import { createRouterClient } from '@orpc/server'
import type { TerminalClient } from '#shared/contract/index'
import { version } from '../../../../package.json'
import type { Flags } from '../../launch/flags'
import { type Launch, launch } from '../../launch/launch'

/** A headless till, called through the same API that its pages use. */
export interface SelfTestTill {
  readonly dataDir: string
  /** Resolves when the till can sell. */
  start(): Promise<{ page: TerminalClient; endpoints: readonly string[] }>
  /** Stops the till and its nodes, even while it is starting. */
  stop(): Promise<void>
}

/** @param signal once aborted, prevents the till from starting */
export function tillIn(dataDir: string, signal: AbortSignal): SelfTestTill {
  // Built directly rather than parsed, so that environment variables cannot point the test at a real cluster.
  const flags: Flags = {
    dataDir,
    cluster: { endpoints: [] },
    nodes: 3,
    headless: true,
    window: false,
    demo: false,
    port: 0,
  }
  let launching: Promise<Launch> | undefined
  let stopping: Promise<void> | undefined

  async function claim(): Promise<Launch> {
    const launched = await launch(flags, 'browser', version)
    if (launched.outcome !== 'owned') throw new Error(`Process ${launched.record.pid} is using ${dataDir}.`)
    return launched
  }

  return {
    dataDir,
    async start() {
      signal.throwIfAborted()
      stopping = undefined
      launching = claim()
      const launched = await launching
      signal.throwIfAborted()
      const app = launched.start()
      await app.ready
      return {
        page: createRouterClient(app.router, { context: app.openPage() }),
        endpoints: await app.endpoints,
      }
    },
    async stop() {
      // A failed launch leaves nothing to close, and `start` has already reported the error.
      stopping ??= launching?.then(
        launched => launched.close(),
        () => {},
      )
      await stopping
    },
  }
}
