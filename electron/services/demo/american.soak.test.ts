import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { addedTaxMinor, feesIn, taxSharesIn } from '#shared/orders/extras'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { checkFigures } from '../../checks/report-check'
import type { KeyValue } from '../../cluster/etcd/model'
import { formatVersions, keyspace, versionOf } from '../../data/keyspace'
import { launchApp } from '../../tools/testing/launched-app'
import { quietLog as log } from '../../tools/testing/log'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { cashier } from './desk'
import { loadDemo } from './venue'

const irish =
  /\b(EUR|Cork|Dublin|Munster|Shandon|Quay|Aoife|Fergal|Tadhg|Róisín|Céilí|[Ss]talls|Concession|Carer|Cheque|[Pp]rogramme|Theatre|Harbour|centre|foyer|interval|020 91\d)\b/

it('completes an interrupted American demo as a venue that adds tax, balances and can sell', async () => {
  const connection = (await workerCluster()).connection()
  const prepare = () => Promise.reject(new Error('interrupted'))
  const cut = loadDemo({ connection, now: Date.now(), seed: 1, edition: 'us', log, prepare })
  await expect(cut).rejects.toThrow('interrupted')

  const folder = await mkdtemp(join(tmpdir(), 'american-demo-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const cluster = { endpoints: connection.endpoints, namespace: connection.namespace }
  await using till = await launchApp(folder, cluster, 1, { demo: true })
  const all = async (prefix: string) => {
    const found: KeyValue[] = []
    for await (const { kvs } of connection.pages(prefix)) found.push(...kvs)
    return found
  }
  const orders = async () =>
    (await all(keyspace.order.prefix()))
      .map(keyspace.order.read)
      .filter(order => order.status !== 'abandoned')

  await till.page.session.signIn({ username: 'nora', password: 'dockside' })
  await till.page.secondCashier.turn({ isOn: true })
  const hers = async () => (await orders()).filter(({ seller }) => seller === cashier.username)
  await expect.poll(hers, { timeout: 90_000, interval: 2_000 }).not.toEqual([])
  await till.page.secondCashier.turn({ isOn: false })
  expect(addedTaxMinor((await hers())[0]?.lines)).toBeGreaterThan(0)

  expect((await auditKeyspace(connection)).violations.slice(0, 8)).toEqual([])
  expect((await checkFigures(connection, log)).differences.slice(0, 8)).toEqual([])

  const kvs = await all('')
  expect(new Set(kvs.flatMap(({ key, value }) => irish.exec(`${key} ${value}`)?.[0] ?? []))).toEqual(
    new Set(),
  )
  const stored = (key: string) => JSON.parse(kvs.find(kv => kv.key === key)?.value ?? 'null')
  expect(stored('config:level')).toMatchObject({ level: formatVersions.entries })
  expect(stored('config:region')).toMatchObject({ country: 'US' })
  expect(stored('config:payment-methods')).toMatchObject({ methods: [{ name: 'Check' }] })
  expect(stored('config:acknowledgement')).toBeNull()

  // Switching the cashier off may have abandoned a sale, and its marker has the same format in every version.
  const sold = await orders()
  const soldKeys = new Set(sold.map(({ orderId }) => keyspace.order.key(orderId)))
  const versions = kvs
    .filter(({ key }) => soldKeys.has(key) || /^(terminal|ledger):F0/.test(key))
    .map(kv => versionOf(kv.value))
  expect(new Set(versions)).toEqual(new Set([formatVersions.entries]))
  expect(new Set(sold.map(({ currency }) => currency))).toEqual(new Set(['USD']))
  const kinds = sold.flatMap(({ channel = 'counter', taxExemption, lines }) =>
    lines
      .filter(({ priceMinor }) => priceMinor > 0)
      .map(line => {
        const isTaxed = taxSharesIn(line).some(({ amountMinor }) => amountMinor > 0)
        expect(isTaxed).toBe(!taxExemption)
        return `${channel}: ${feesIn(line).map(({ name }) => name)}`
      }),
  )
  expect(new Set(kinds)).toEqual(
    new Set(['counter: Facility fee', 'online: Facility fee,Booking fee', 'phone: Facility fee,Booking fee']),
  )
  expect(sold.find(({ invoice, taxExemption }) => invoice && taxExemption)?.invoice?.buyer).toMatchObject({
    name: 'Ridgeview School',
    state: 'MN',
    postalCode: '55802',
  })
  expect(sold.filter(({ goods }) => goods?.[0]?.kind === 'donation').length).toBeGreaterThan(10)
  const sections = (await all(keyspace.closing.prefix())).flatMap(
    kv => keyspace.closing.read(kv).report.sections,
  )
  expect(sections.flatMap(({ addedTaxes = [] }) => addedTaxes)).not.toEqual([])
}, 300_000)
