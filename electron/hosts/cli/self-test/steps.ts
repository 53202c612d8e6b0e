import { setTimeout as delay } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { englishOf } from '#shared/languages/coded'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { connect } from '../../../cluster/etcd/connection'
import { obtainEtcd } from '../../../cluster/etcd/local'
import { defaultNamespace } from '../../../data/keyspace'
import { noLog as log } from '../../../platform/logging'
import type { Io } from '../command'
import type { SelfTestTill } from './till'
import { admin, priceMinor, reportedOrders, sellTicket, setUpVenue } from './venue'

/** Each step builds on the previous ones. It resolves to a description of its result, or throws an explanatory error. */
export type Steps = Record<string, () => Promise<string>>

const askAgainMs = 100
/** How far the reporting copy is allowed to lag behind the cluster on a busy computer. */
const reportLagMs = 30_000

export function stepsAt(till: SelfTestTill, io: Io, signal: AbortSignal): Steps {
  let page: TerminalClient
  let backup: { folder: string; name: string }
  const sold: { orderId: string; number: string }[] = []

  async function sell(): Promise<string> {
    const { orderId, number, status, totalMinor } = await sellTicket(page)
    if (status !== 'sold' || totalMinor !== priceMinor || !number)
      throw new Error(
        `The order should have been sold for ${priceMinor} cents, but it is ${status} with a total of ${totalMinor}.`,
      )
    sold.push({ orderId, number })
    return number
  }

  async function checkReport(): Promise<string> {
    for await (const state of await page.reports.state(undefined, { signal })) {
      if (state.phase === 'failed') throw new Error(state.problem)
      if (state.phase === 'live') break
    }
    const numbers = sold.map(({ number }) => number)
    const expected = numbers.map(number => ({ number, netMinor: priceMinor }))
    const giveUpAt = performance.now() + reportLagMs
    for (;;) {
      const rows = await reportedOrders(page)
      if (isDeepStrictEqual(new Set(rows), new Set(expected)))
        return `the report lists ${numbers.join(' and ')}`
      if (performance.now() > giveUpAt)
        throw new Error(`The report should list ${numbers.join(' and ')}, but has ${JSON.stringify(rows)}.`)
      await delay(askAgainMs, undefined, { signal })
    }
  }

  return {
    async cluster() {
      const { version } = await obtainEtcd({
        cacheDir: defaultCacheDir(),
        data: till.dataDir,
        log,
        onProgress: step => io.err(englishOf(step)),
      })
      const started = await till.start()
      page = started.page
      await setUpVenue(page)
      return `${started.endpoints.length} nodes of etcd ${version} stored a venue and an event`
    },

    sale: async () => `order ${await sell()} was paid in cash`,

    async ticket() {
      const { base64 } = await page.paper.pdf({ orderId: sold[0]?.orderId ?? '', what: 'tickets' })
      const pdf = Buffer.from(base64, 'base64').toString('latin1')
      if (!/^%PDF-.*%%EOF\s*$/s.test(pdf) || pdf.match(/\/Type \/Page\b/g)?.length !== 1)
        throw new Error('The ticket is not a complete PDF with one page.')
      return `the ticket is a PDF with one page (${Math.ceil(pdf.length / 1000)} kB)`
    },

    report: checkReport,

    async backup() {
      const askedAt = new Date().toISOString()
      await page.backups.backUp()
      for await (const { folder, backups, task, problem } of await page.backups.state(undefined, {
        signal,
      })) {
        if (task) continue
        if (problem) throw new Error(englishOf(problem.detail))
        const { name, found } = backups[0] ?? {}
        if (!name || !found || found.at < askedAt) continue
        if (found.orders !== sold.length || found.violations > 0)
          throw new Error(`The backup has ${found.orders} orders and ${found.violations} violations.`)
        backup = { folder, name }
        return `the backup was verified and contains the sale (${found.keys} keys)`
      }
      throw new Error('The till stopped during the backup.')
    },

    async restore() {
      // This sale is not in the backup, so it must be recovered from the till's journal.
      await sell()
      const restoreId = newId()
      await page.rescue.restore({ ...backup, restoreId })
      for (;;) {
        const progress = await page.rescue.progress({ restoreId })
        if (progress.is === 'failed') throw new Error(englishOf(progress.detail))
        if (progress.is === 'done' && progress.cameBack > 0) break
        if (progress.is === 'done') throw new Error('The sale made after the backup was not recovered.')
        await delay(askAgainMs, undefined, { signal })
      }
      await page.session.signIn(admin)
      return `a later sale was recovered too, and ${await checkReport()}`
    },

    async restart() {
      await till.stop()
      const { endpoints, ...started } = await till.start()
      page = started.page
      await page.session.signIn(admin)
      const reported = await checkReport()
      const connection = connect({ endpoints, namespace: defaultNamespace, seed: 'self-test', log })
      const { orders, violations } = await auditKeyspace(connection).finally(() => connection.close())
      if (orders !== sold.length || violations.length > 0)
        throw new Error(
          `The audit found ${orders} orders and these violations: ${JSON.stringify(violations)}.`,
        )
      return `the audit passed, and ${reported}`
    },
  }
}
