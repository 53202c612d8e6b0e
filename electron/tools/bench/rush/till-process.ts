import { servePages } from '../../../application/router/serve'
import { type AppOptions, createApp } from '../../../application/startup'
import { pageFiles } from '../../../application/web/serving/page-files'
import { startBrowserHost } from '../../../hosts/browser'
import { quietLog as log } from '../../testing/log'
import { serveTasks } from '../processes'

/* The browser host with Stripe's stand-in, to which no flag can point the real one. */

const tasks = {
  /** @returns the staff page's address, once the till can sell */
  async start(
    options: Pick<AppOptions, 'dataDir' | 'endpoints' | 'namespace' | 'stripeAt'> & { pages: string },
  ) {
    const files = await pageFiles(options.pages)
    const app = createApp({ ...options, files, log, version: '0.0.0-bench' })
    close = app.close
    const { address } = await startBrowserHost({ port: 0, files, servePage: servePages(app, log), log })
    await app.ready
    return { address, pid: process.pid }
  },
}
export type TillTasks = typeof tasks

let close = async () => {}
serveTasks(tasks, () => close())
