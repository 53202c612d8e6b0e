import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { newId } from '#shared/base/ids'
import type { PlaceSelection } from '#shared/selling/contract'
import { floors, type TrainingServices } from '../../application/capabilities'
import { createReplica } from '../../data/replica'
import { type Clock, systemClock } from '../../platform/clock'
import { leftOrdersCapability } from '../../services/audience'
import { cardsCapability } from '../../services/cards'
import { paperCapability } from '../../services/paper'
import { pickUpsCapability } from '../../services/pick-ups'
import type { Approved } from '../../services/selling/seller'
import { createAuditLog } from '../../terminal/audit-log'
import { impatient } from '../../terminal/patience'
import { Running } from '../../terminal/running'
import { startCapabilities } from '../../terminal/start'
import { createVenueClock } from '../../terminal/venue-clock'
import { caughtUp, withHeartbeat } from './caught-up'
import type { TestCluster } from './cluster'
import { quietLog } from './log'
import { smallVenue } from './venue'

/** The printer and card terminal need an enrolled till, so their tests start the whole application (`app.ts`). */
const withDevices: unknown[] = [paperCapability, cardsCapability, leftOrdersCapability, pickUpsCapability]
const withoutDevices = floors.map(floor =>
  floor.filter(one => !withDevices.includes(one)),
) as unknown as typeof floors

export interface TestTerminal
  extends Omit<TrainingServices, 'paper' | 'cardTerminal' | 'leftOrders' | 'pickUps' | 'routes'>,
    AsyncDisposable {
  readonly id: string
  /** A manager, who approves their own steps. */
  readonly seller: Approved
  /** The folder that holds the terminal's journal. To restart the terminal, start a new one with the same folder. */
  readonly dataDir: string
  /** Stops the terminal abruptly: nothing is flushed, announced or released. */
  crash(): void
  /** Waits until the replica has everything that the cluster has acknowledged. */
  caughtUp(): Promise<void>
}

export interface TestTerminalOptions {
  id?: string
  namespace: string
  /** Replaces the cluster's endpoints, for example with a fault proxy. */
  endpoints?: string[]
  dataDir?: string
  holdTtlMs?: number
  clock?: Clock
  /** Replaces the random choice among equally good places. */
  random?: () => number
  /** The number of orders per transaction when moving to another plan. */
  ordersAtOnce?: number
  /**
   * The release named in the terminal's audit records. If omitted, the audit does not compare the terminal's orders with
   * their postings.
   */
  version?: string
  /** The URL of the stand-in that takes Stripe's place. */
  stripeAt?: string
}

/** Starts a headless terminal the way the application does. It has the same capabilities as training mode. */
export async function startTerminal(
  cluster: Pick<TestCluster, 'connection'>,
  options: TestTerminalOptions,
): Promise<TestTerminal> {
  const { id = 'T01', namespace, endpoints, holdTtlMs = 60_000, version } = options
  const clock = createVenueClock(options.clock ?? systemClock)
  const dataDir = options.dataDir ?? (await mkdtemp(join(tmpdir(), 'box-office-terminal-')))
  const connection = cluster.connection(namespace, { seed: id, ...(endpoints && { endpoints }) })
  const replica = createReplica({ connection, log: quietLog, now: () => clock.now() })
  const reached = replica.reached.bind(replica)
  replica.reached = revision => withHeartbeat(connection, reached(revision))
  const auditLog = createAuditLog({ connection, terminalId: id, clock, ...(version && { version }) })
  const running = new Running()
  const ending = new AbortController()
  await replica.ready
  // Not awaited, because the heartbeats that tests write by hand never arrive a second time.
  void clock.follow(replica, id)
  const terminal = await startCapabilities(withoutDevices, 'training', {
    connection,
    replica,
    terminalId: id,
    clock,
    auditLog,
    log: quietLog,
    ownDir: dataDir,
    running,
    signal: ending.signal,
    patience: impatient,
    holdTtlMs,
    ordersAtOnce: options.ordersAtOnce,
    stripeAt: options.stripeAt,
    ...(options.random && { random: options.random }),
  })
  let crashed = false
  return {
    ...terminal,
    id,
    dataDir,
    seller: { username: `seller-${id}`, name: `Seller ${id}`, approvedBy: `seller-${id}` },
    crash() {
      crashed = true
      for (const backgroundJob of terminal.backgroundJobs) void backgroundJob.close()
      void terminal.drawers.stop()
      terminal.customers.close()
      replica.close()
      connection.close()
    },
    caughtUp: () => caughtUp(connection, { reached }),
    async [Symbol.asyncDispose]() {
      ending.abort()
      await running.close().catch((error: unknown) => {
        if (!crashed) throw error
      })
      replica.close()
      connection.close()
      if (!options.dataDir) await rm(dataDir, { recursive: true, force: true })
    },
  }
}

/** Adult seats in the small venue. */
export const seats = (...slots: number[]): PlaceSelection[] =>
  slots.map(slot => {
    const { areaId, ticketType } = smallVenue.hall
    return { pick: 'slot', eventId: smallVenue.eventId, areaId, slot, ticketType, priceType: 'adult' }
  })

/** Any `count` places on the small venue's floor. */
export const standing = (count: number): PlaceSelection[] => [
  {
    pick: 'any',
    eventId: smallVenue.eventId,
    count,
    ticketType: smallVenue.floor.ticketType,
    priceType: 'adult',
  },
]

/** Splits a request for many standing places into holds of 100, the maximum size of a hold. */
export const inHundreds = (count: number): PlaceSelection[][] =>
  Array.from({ length: Math.ceil(count / 100) }, (_, n) => standing(Math.min(100, count - 100 * n)))

/** A cash payment; exact unless `tenderedMinor` is given. */
export const cash = (amountMinor: number, tenderedMinor = amountMinor) => [
  { method: 'cash' as const, amountMinor, tenderedMinor },
]

/** New ids, like those that a page generates at the start of a sale. */
export const newSale = () => ({ basketId: newId(), orderId: newId() })

/** A basket with these seats. */
export const held = async (till: TestTerminal, ...slots: number[]) => {
  const sale = newSale()
  const basket = await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  return { ...sale, basket }
}
