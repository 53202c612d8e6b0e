import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { ReadinessCheck, ReadinessFinding } from '#shared/cluster/readiness-contract'
import { put } from '../../../cluster/etcd/txn'
import { startApp } from '../../../tools/testing/app'
import { startFaultProxy } from '../../../tools/testing/fault-proxy'
import { promisedMs } from '../../../tools/testing/patience'
import { admin, type PrintingTill, startPrintingTill } from '../../../tools/testing/printing-till'
import { workerCluster } from '../../../tools/testing/worker-cluster'

let till: PrintingTill
beforeEach(async () => {
  till = await startPrintingTill()
})
afterEach(() => till[Symbol.asyncDispose]())

const look = async ({ page }: Pick<PrintingTill, 'page'>) => {
  const { findings } = await page.readiness.look({})
  return Object.fromEntries(findings.map(finding => [finding.about, finding])) as Record<
    ReadinessCheck,
    ReadinessFinding
  >
}
/** Resolves once a heartbeat has completed. */
async function beaten({ page }: Pick<PrintingTill, 'page'>) {
  for await (const { value } of await page.system.status({})) if (value.confirmMs !== undefined) return
}

it('reports the status of a healthy till, and queries the printer', async () => {
  await beaten(till)
  expect(await look(till)).toMatchObject({
    nodes: { is: 'ready', figure: 1 },
    picture: { is: 'ready' },
    clocks: { is: 'ready' },
    disks: { is: 'ready', figure: expect.any(Number) },
    space: { is: 'ready' },
    printer: { is: 'ready', state: 'ready' },
    cards: { is: 'ready' },
    values: { is: 'ready' },
    shift: { is: 'ready', state: 'none' },
    unclosed: { is: 'ready' },
    selling: { figure: expect.any(Number) },
    disk: { figure: expect.any(Number) },
    // The recital is next week.
    events: { is: 'ready', figure: 0 },
  })
})

it('lists problems with paper, cards and an unreadable value', async () => {
  const keys = (await workerCluster()).connection(till.namespace)
  await till.page.settings.setCardDevice({ operationId: newId(), kind: 'simulated' })
  await till.printer.become('out-of-paper')
  await keys.txn({ compare: [], success: [put('order:broken', '{"v":1,"half')] })
  for await (const { value } of await till.page.system.status({})) if (value.unreadable > 0) break
  expect(await look(till)).toMatchObject({
    printer: { is: 'not-ready', state: 'out-of-paper' },
    cards: { is: 'not-ready' },
    values: { is: 'mind', figure: 1 },
  })
  await till.printer.become('off')
  expect(await look(till)).toMatchObject({ printer: { is: 'not-ready', state: 'off' } })
})

it('reports within three seconds that nothing can be sold when the cluster is unreachable', async () => {
  const cluster = await workerCluster()
  await using line = await startFaultProxy(cluster.endpoints[0] ?? '')
  await using app = await startApp(cluster, { namespace: till.namespace, endpoints: [line.address] })
  const page = app.page()
  await page.session.signIn({ username: admin.username, password: admin.password })
  await beaten({ page })
  line.stall('requests', 'answers')
  const askedAt = performance.now()
  const { selling, disk } = await look({ page })
  expect(performance.now() - askedAt).toBeLessThan(promisedMs(3_000))
  expect(selling.is).toMatch(/^(unanswered|not-ready)$/)
  expect(disk.is).not.toBe('unanswered')
  await line.resume()
})
