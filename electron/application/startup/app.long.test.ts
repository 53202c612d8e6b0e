import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { startCluster } from '../../tools/testing/cluster'
import { startFaultProxy } from '../../tools/testing/fault-proxy'
import { quietLog } from '../../tools/testing/log'
import { promisedMs } from '../../tools/testing/patience'
import { createApp } from '.'

const folder = async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-app-'))
  return { dataDir, [Symbol.asyncDispose]: () => rm(dataDir, { recursive: true, force: true }) }
}

it('shows what it is waiting for while the cluster is unreachable, starts once it responds, and can be closed while waiting', async () => {
  await using cluster = await startCluster({ nodes: 1 })
  await using proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
  await using own = await folder()
  const namespace = cluster.freshNamespace()
  const options = {
    dataDir: own.dataDir,
    endpoints: [proxy.address],
    namespace,
    log: quietLog,
    version: '0.0.0',
  }
  proxy.refuse()
  proxy.cut()

  const given = createApp(options)
  const page: TerminalClient = createRouterClient(given.router, { context: given.openPage() })
  await expect(page.system.welcome()).rejects.toMatchObject({ code: 'STARTING' })
  const status = await page.system.status({})
  const first = await status.next()
  expect(first.value).toMatchObject({ value: { phase: 'starting' } })
  const begun = performance.now()
  await given.close()
  expect(performance.now() - begun).toBeLessThan(promisedMs(3_000))

  const patient = createApp(options)
  await proxy.resume()
  await patient.ready
  const later: TerminalClient = createRouterClient(patient.router, { context: patient.openPage() })
  expect(await later.system.welcome()).toMatchObject({ terminalId: 'T01', empty: true })
  await patient.close()
})

it('refuses to run a copy of a data folder alongside the original', async () => {
  await using cluster = await startCluster({ nodes: 1 })
  await using original = await folder()
  await using copied = await folder()
  const options = {
    endpoints: cluster.endpoints,
    namespace: cluster.freshNamespace(),
    log: quietLog,
    version: '0.0.0',
  }
  const first = createApp({ ...options, dataDir: original.dataDir })
  await first.ready
  // A file that is being written may disappear before it is copied.
  const filter = (path: string) => !/\.json\../.test(path)
  await cp(original.dataDir, copied.dataDir, { recursive: true, filter })
  const second = createApp({ ...options, dataDir: copied.dataDir })
  await expect(second.ready).rejects.toThrow(/Two tills cannot use copies of the same data folder/)
  await second.close()
  await first.close()
}, 60_000)

it('does not allow a real venue to be ended like the demo', async () => {
  await using own = await folder()
  const app = createApp({ dataDir: own.dataDir, nodes: 1, log: quietLog, version: '0.0.0' })
  onTestFinished(() => app.close())
  await app.ready
  const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  await page.session.setUp({
    operationId: newId(),
    name: 'Ada',
    username: 'ada',
    password: 'a long password',
  })
  await expect(page.system.endDemo({})).rejects.toMatchObject({ code: 'DEMONSTRATION_ONLY' })
  await app.close()
})
