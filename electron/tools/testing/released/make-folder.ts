/** Makes sales in a new data folder with this release, and archives the folder for released-folders.long.test.ts. */

import { execFileSync } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { createRouterClient } from '@orpc/server'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { version } from '../../../../package.json'
import { createApp } from '../../../application/startup'
import { openApiDocument } from '../../../application/web/api/document'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { connect } from '../../../cluster/etcd/connection'
import { defaultNamespace } from '../../../data/keyspace'
import { quietLog as log } from '../log'
import { admin } from '../printing-till'
import { openSmallVenue } from '../venue'
import { sellAtCounter } from './sell-at-counter'
import { type Season, sellSeason } from './sell-season'
import { type KioskTestServer, serveAudience } from './serve-audience'
import { type Payments, stripeOf, takePayments } from './take-payments'

/** The values that the original release read from its folder. */
export interface Expected {
  atMs: number
  values: Record<string, string>
  orders: number
  kept: Record<string, number>
  /** Present from release 0.10.0 onwards. */
  served?: KioskTestServer
  /** Present from release 0.11.0 onwards. */
  season?: Season
  /** Present from release 0.12.0 onwards. */
  payments?: Payments
}

process.env.TICKETCD_DISCOVERY = 'off'
const dataDir = await mkdtemp(join(tmpdir(), 'box-office-release-'))
const stripe = await stripeOf(dataDir)
const app = createApp({ dataDir, nodes: 1, version, stripeAt: stripe.url, log })
await app.ready
const keys = connect({ endpoints: await app.endpoints, namespace: defaultNamespace, seed: 'release', log })
await openSmallVenue(keys)
const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
await page.session.setUp({ ...admin, operationId: newId() })
await sellAtCounter(page)
const season = await sellSeason(app, page, keys)
const served = await serveAudience(app, page)
const payments = await takePayments(page, keys, stripe)
for await (const { phase } of await page.reports.state()) if (phase === 'live') break

const { orders, kept } = await auditKeyspace(keys)
const expected: Expected = { atMs: Date.now(), values: {}, orders, kept, served, season, payments }
for await (const { kvs } of keys.pages(''))
  for (const { key, value, leaseId } of kvs) if (leaseId === undefined) expected.values[key] = value
keys.close()
await app.close()
await stripe.close()
await writeFile(join(dataDir, 'expected.json'), JSON.stringify(expected))
execFileSync('tar', [
  '--exclude=*.log',
  '-czf',
  join(import.meta.dirname, `${version}.tgz`),
  '-C',
  dataDir,
  '.',
])
await rm(dataDir, { recursive: true })

const document = gzipSync(JSON.stringify(await openApiDocument(version)))
await writeFile(join(import.meta.dirname, `${version}.openapi.json.gz`), document)
