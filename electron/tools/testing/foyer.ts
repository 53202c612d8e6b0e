import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { expect, vi } from 'vitest'
import type { KioskVisit } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { PlaceSelection } from '#shared/selling/contract'
import { openPage } from '../../application/router/page'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { type Clock, systemClock } from '../../platform/clock'
import type { Origin } from '../../services/audience/service'
import { startApp } from './app'
import { type FakeCardTerminal, startFakeCardTerminal } from './fake-card-terminal'
import { type FakePrinter, startFakePrinter } from './fake-printer'
import { admin } from './printing-till'
import { openSmallVenue } from './venue'
import { workerCluster } from './worker-cluster'

/** One customer's connection. `page` exposes every procedure in the contract. */
export interface TestKiosk {
  page: TerminalClient
  window: TerminalClient['audience']
  hangUp(): void
}

export interface TestFoyer {
  keys: Connection
  printer: FakePrinter
  device: FakeCardTerminal
  readonly staff: TerminalClient
  /** Advances the till's clock. */
  pass(ms: number): void
  guest(origin?: Origin): TestKiosk
  restart(): Promise<void>
  [Symbol.asyncDispose](): Promise<void>
}

/** Starts a till in the small venue with a printer, a card terminal and customer pages. The data is audited at the end. */
export async function startFoyer(prepare?: (keys: Connection) => Promise<unknown>): Promise<TestFoyer> {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  await openSmallVenue(keys, 20)
  await prepare?.(keys)
  const [printer, device] = [await startFakePrinter(), await startFakeCardTerminal()]
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-foyer-'))
  const { clock, pass } = hurriedClock()
  const start = () => startApp(cluster, { namespace: keys.namespace, dataDir, clock })
  let till = await start()
  let staff = till.page()
  await staff.session.setUp({ ...admin, operationId: newId() })
  const address = { kind: 'network' as const, host: '127.0.0.1', port: printer.port }
  const prints = { printsTickets: false, printsReceipt: false, opensDrawer: true }
  await staff.paper.setPrinter({ operationId: newId(), printer: { address, widthMm: 80, ...prints } })
  await staff.cardTerminal.set({
    operationId: newId(),
    terminal: { ...device.settings, printsAtTill: false },
  })
  await vi.waitUntil(async () => (await staff.system.welcome()).cardDevice === 'driven', 10_000)

  return {
    keys,
    printer,
    device,
    pass,
    get staff() {
      return staff
    },
    guest(origin = { at: 'foyer' }) {
      const context = openPage(() => {}, origin)
      const page: TerminalClient = createRouterClient(till.app.router, { context })
      return { page, window: page.audience, hangUp: context.close }
    },
    async restart() {
      await till[Symbol.asyncDispose]()
      till = await start()
      staff = till.page()
      await staff.session.signIn({ username: admin.username, password: admin.password })
    },
    async [Symbol.asyncDispose]() {
      const { violations } = await auditKeyspace(keys)
      for (const part of [till, printer, device]) await part[Symbol.asyncDispose]()
      await rm(dataDir, { recursive: true, force: true })
      expect(violations).toEqual([])
    },
  }
}

/** A real-time clock that a test can fast-forward, firing every timer that becomes due. */
export function hurriedClock() {
  let aheadMs = 0
  const timers = new Set<{ dueAt: number; fire(): void }>()
  const clock: Clock = {
    now: () => systemClock.now() + aheadMs,
    monotonic: () => systemClock.monotonic() + aheadMs,
    after(ms, work) {
      const cancel = () => {
        stop()
        timers.delete(timer)
      }
      const fire = () => {
        cancel()
        work()
      }
      const timer = { dueAt: clock.monotonic() + ms, fire }
      const stop = systemClock.after(ms, fire)
      timers.add(timer)
      return cancel
    },
  }
  function pass(ms: number) {
    aheadMs += ms
    for (const timer of [...timers]) if (timers.has(timer) && timer.dueAt <= clock.monotonic()) timer.fire()
  }
  return { clock, pass }
}

/** Opens a basket with these places and returns the id that its order will have. */
export async function chosen({ window }: TestKiosk, wanted: PlaceSelection[]): Promise<{ orderId: string }> {
  const { basket } = await window.choose({ wanted })
  return { orderId: basket?.orderId ?? '' }
}

/** Waits for the first visit state that satisfies `is`. */
export async function visitWhen(
  { window }: TestKiosk,
  is: (visit: KioskVisit) => unknown,
): Promise<KioskVisit> {
  for await (const visit of await window.visit()) if (is(visit)) return visit
  throw new Error('the feed ended')
}

/** The first item of a feed. */
export async function firstOf<Item>(feed: Promise<AsyncIterable<Item>>): Promise<Item> {
  for await (const item of await feed) return item
  throw new Error('the feed ended')
}

/** The code and data of a call's refusal. */
export const refusalOf = (call: Promise<unknown>) =>
  call.then(
    () => 'answered',
    ({ code, data }) => ({ code, ...data }),
  )
