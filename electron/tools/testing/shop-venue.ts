import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createORPCClient } from '@orpc/client'
import { RPCLink } from '@orpc/client/fetch'
import { expect } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { ShopClient } from '#shared/shop/contract'
import { shopPaths, visitHeader } from '#shared/shop/paths'
import { type ShopSettings, usualShopSettings } from '#shared/shop/settings'
import type { PageFiles } from '../../application/web/serving/page-files'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type Clock, instantOf } from '../../platform/clock'
import { type StandIn, startStandIn } from '../../services/stripe/stand-in'
import { startApp } from './app'
import { hurriedClock } from './foyer'
import { admin } from './printing-till'
import { openSmallVenue } from './venue'
import { workerCluster } from './worker-cluster'

/** A browser's calls to the shop at `url`. @param address the network address that a proxy would report */
export function shopVisitor(url: string, address?: string): ShopClient {
  const headers = { [visitHeader]: newId(), origin: url, ...(address && { 'x-forwarded-for': address }) }
  return createORPCClient(new RPCLink({ url: url + shopPaths.calls, headers }))
}

export interface ShopVenue extends AsyncDisposable {
  keys: Connection
  stripe: StandIn
  clock: Clock
  /** Advances the clock of the till and the stand-in. */
  pass(ms: number): void
  readonly staff: TerminalClient
  readonly url: string
  visitor(address?: string): ShopClient
  /** @param meanwhile runs while the till is off */
  restart(meanwhile?: () => Promise<unknown>): Promise<void>
}

/** The small venue with its online shop and a stand-in for Stripe. The data is audited at the end. */
export async function startShopVenue(
  settings: Partial<ShopSettings> = {},
  floor?: number,
  { endpoints, files }: { endpoints?: string[]; files?: PageFiles } = {},
): Promise<ShopVenue> {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  await openSmallVenue(keys, floor)
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-shop-'))
  const { clock, pass } = hurriedClock()
  const stripe = await startStandIn({ now: clock.now, country: 'IE', limitsRate: false })
  const { stripeProof } = keyspace.config
  await keys.txn({
    compare: [],
    success: [put(stripeProof.key(), stripeProof.encode({ at: instantOf(clock) }))],
  })
  const start = () =>
    startApp(
      { endpoints: endpoints ?? cluster.endpoints },
      { namespace: keys.namespace, dataDir, clock, stripeAt: stripe.url, files },
    )
  let till = await start()
  let staff = till.page()
  await staff.session.setUp({ ...admin, operationId: newId() })
  await staff.stripe.connect({ operationId: newId(), key: stripe.addKey({ mode: 'live' }) })
  const wanted = { ...usualShopSettings, terminalId: 'T01', port: 0, ...settings }
  let url = (await staff.onlineShop.set({ seen: usualShopSettings, wanted })).localAddress ?? ''

  return {
    keys,
    stripe,
    clock,
    pass,
    get staff() {
      return staff
    },
    get url() {
      return url
    },
    visitor: address => shopVisitor(url, address),
    async restart(meanwhile) {
      await till[Symbol.asyncDispose]()
      await meanwhile?.()
      till = await start()
      staff = till.page()
      await staff.session.signIn({ username: admin.username, password: admin.password })
      url = (await staff.onlineShop.set({ seen: wanted, wanted })).localAddress ?? ''
    },
    async [Symbol.asyncDispose]() {
      const { violations } = await auditKeyspace(keys)
      await till[Symbol.asyncDispose]()
      await stripe.close()
      await rm(dataDir, { recursive: true, force: true })
      expect(violations).toEqual([])
    },
  }
}
