import { readdirSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { expect, it, onTestFinished } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { checkBackup } from '../../checks/audit/check-backup'
import { defaultCacheDir } from '../../cluster/data-folder'
import { connect } from '../../cluster/etcd/connection'
import { obtainEtcd } from '../../cluster/etcd/local'
import { defaultNamespace as namespace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { launchApp } from '../../tools/testing/launched-app'
import { quietLog as log } from '../../tools/testing/log'
import { admin } from '../../tools/testing/printing-till'
import { expectPayments } from '../../tools/testing/released/expect-payments'
import { expectSeason } from '../../tools/testing/released/expect-season'
import { expectServed } from '../../tools/testing/released/expect-served'
import type { Expected } from '../../tools/testing/released/make-folder'
import { stripeOf } from '../../tools/testing/released/take-payments'
import { released, unpacked } from '../../tools/testing/released/unpacked'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { createApp } from '.'

/** A running till rewrites the times in these keys by the clock. */
const renewed = ['config:date', 'config:stripe-status']

it.each(readdirSync(released).filter(name => name.endsWith('.tgz')))(
  'opens the data folder %s intact, backs it up first, and keeps selling',
  async name => {
    const dataDir = await unpacked(name)
    const { atMs, values, orders, kept, served, season, payments }: Expected = JSON.parse(
      await readFile(join(dataDir, 'expected.json'), 'utf8'),
    )
    // Resume the clock at the time the folder was created, so that the folder's event is never in the past.
    const agoMs = Date.now() - atMs
    const clock = { ...systemClock, now: () => Date.now() - agoMs }
    const stripe = await stripeOf(dataDir, clock.now)
    onTestFinished(stripe.close)
    const app = createApp({ dataDir, nodes: 1, version: '99.0.0', stripeAt: stripe.url, clock, log })
    onTestFinished(app.close)
    await app.ready
    const keys = connect({ endpoints: await app.endpoints, namespace, seed: 'test', log })
    onTestFinished(() => keys.close())

    for (const [key, value] of Object.entries(values).filter(([key]) => !renewed.includes(key)))
      expect(JSON.parse((await keys.get(key))?.value ?? '{}'), key).toMatchObject(JSON.parse(value))
    expect(await auditKeyspace(keys)).toMatchObject({ orders, kept, violations: [] })

    const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
    await page.session.signIn({ username: admin.username, password: admin.password })
    for await (const { phase } of await page.reports.state()) if (phase === 'live') break
    const sql = 'SELECT sum(amount_minor)::INTEGER FROM payments'
    await expect.poll(async () => (await page.reports.query({ sql })).rows).toEqual([[kept.EUR]])
    const { lastOrder } = JSON.parse(values['ledger:T01'] ?? '')
    const sale = newSale()
    await page.selling.hold({ ...sale, wanted: seats(19) })
    const { totalMinor } = await page.selling.quote({ basketId: sale.basketId, vouchers: [] })
    const { order } = await page.selling.commit({ ...sale, payments: cash(totalMinor) })
    expect(order.number).toBe(`T01-${String(lastOrder + 1).padStart(6, '0')}`)
    if (season) await expectSeason(page, season)
    if (served) await expectServed(app, page, served)
    if (payments) await expectPayments(page, stripe, payments)

    const path = join(dataDir, 'updates', 'before-99.0.0.db')
    const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
    expect(await checkBackup({ path, binary, namespace, credentials: undefined }, log)).toMatchObject({
      orders,
      violations: [],
    })
  },
)

it.each(['terminal.json', 'cluster.json', 'ticket-key.json', 'journal.ndjson'])(
  'refuses a folder whose %s was written by a newer release, leaves the file unchanged, and asks for an update',
  async file => {
    const dataDir = await unpacked('0.1.0.tgz')
    await writeFile(join(dataDir, file), '{"v":2}\n')
    await expect(launchApp(dataDir)).rejects.toThrow(
      /newer version.*Install that version.*do not delete or move/,
    )
    expect(await readFile(join(dataDir, file), 'utf8')).toBe('{"v":2}\n')
  },
)
