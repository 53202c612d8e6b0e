import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Wanted } from '#shared/selling/contract'
import { newId } from '#shared/base/ids'
import type { Connection } from '../cluster/model'
import { keptIn } from '../data-folder'
import { createReplica, type Replica } from '../replica'
import { type Book, createBook } from '../terminal/book'
import { type Clock, systemClock } from '../terminal/clock'
import { type Customers, createCustomers } from '../services/customers/service'
import { createDrawers, type Drawers } from '../services/drawers/service'
import { createEvents, type Events } from '../services/events/service'
import { planCapacity } from '../services/events/capacity'
import { createHalls, type Halls } from '../services/halls/service'
import { createMoves, type Moves } from '../services/moves/service'
import { createSelling, type Selling } from '../services/selling/service'
import type { Approved } from '../services/selling/seller'
import { type Expiry, keepTime } from '../services/selling/time/expiry'
import { createPasswordKeeper } from '../services/users/password-keeper'
import { createPins } from '../services/users/pins'
import { caughtUp, withHeartbeat } from './caught-up'
import type { TestCluster } from './cluster'
import { smallHouse } from './house'
import { quietLog } from './log'

export interface TestTerminal extends AsyncDisposable {
  readonly id: string
  readonly connection: Connection
  readonly replica: Replica
  readonly book: Book
  readonly selling: Selling
  readonly drawers: Drawers
  readonly expiry: Expiry
  readonly events: Events
  readonly customers: Customers
  readonly halls: Halls
  readonly moves: Moves
  /** A manager, who approves their own steps. */
  readonly seller: Approved
  /** Where it keeps its journal; a terminal started there again is the same one. */
  readonly dataDir: string
  /** Ends abruptly: nothing is flushed, announced or released. */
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
  /** How many orders a move to another plan takes in one transaction. */
  ordersAtOnce?: number
  /** The release that its audit records name. Without one, the audit does not compare its orders with their postings. */
  version?: string
}

/** A terminal without screens: replica, ledger and selling as the application wires them, recovered and ready. */
export async function startTerminal(
  cluster: Pick<TestCluster, 'connection'>,
  options: TestTerminalOptions,
): Promise<TestTerminal> {
  const { id = 'T01', namespace, endpoints, holdTtlMs = 60_000, clock = systemClock, version } = options
  const dataDir = options.dataDir ?? (await mkdtemp(join(tmpdir(), 'box-office-terminal-')))
  const connection = cluster.connection(namespace, { seed: id, ...(endpoints && { endpoints }) })
  const replica = createReplica({ connection, log: quietLog, now: () => clock.now() })
  const reached = replica.reached.bind(replica)
  replica.reached = revision => withHeartbeat(connection, reached(revision))
  const book = createBook({ connection, terminalId: id, clock, ...(version && { version }) })
  const parts = { connection, replica, terminalId: id, clock, book, log: quietLog }
  const { provisionalCounts, givenNumbers } = keptIn(dataDir)
  const drawers = await createDrawers({
    ...parts,
    witnesses: createPins(parts),
    provisionalCounts,
    givenNumbers,
  })
  const selling = await createSelling({
    connection,
    replica,
    terminalId: id,
    dataDir,
    clock,
    book,
    log: quietLog,
    holdTtlMs: () => holdTtlMs,
    isCounted: drawers.isCounted,
  })
  await replica.ready
  await selling.recover()
  const expiry = keepTime({
    replica,
    clock,
    terminalId: id,
    selling,
    log: quietLog,
    random: Math.random,
  })
  const events = createEvents({
    connection,
    replica,
    terminalId: id,
    clock,
    book,
    log: quietLog,
    refundEvent: selling.refundEvent,
  })
  const customers = createCustomers({ ...parts, passwords: createPasswordKeeper(clock) })
  const moves = createMoves({
    ...parts,
    buyers: customers,
    planCapacity,
    ordersAtOnce: options.ordersAtOnce,
  })
  let crashed = false
  return {
    id,
    connection,
    replica,
    book,
    selling,
    drawers,
    expiry,
    dataDir,
    customers,
    events,
    moves,
    halls: createHalls({ connection, replica, terminalId: id, clock, book }),
    seller: { username: `seller-${id}`, name: `Seller ${id}`, approvedBy: `seller-${id}` },
    crash() {
      crashed = true
      void drawers.stop()
      expiry.close()
      customers.close()
      events.close()
      moves.close()
      replica.close()
      connection.close()
    },
    caughtUp: () => caughtUp(connection, { reached }),
    async [Symbol.asyncDispose]() {
      expiry.close()
      customers.close()
      events.close()
      moves.close()
      await drawers.stop()
      await selling.close().catch((error: unknown) => {
        if (!crashed) throw error
      })
      replica.close()
      connection.close()
      if (!options.dataDir) await rm(dataDir, { recursive: true, force: true })
    },
  }
}

/** Seats of the small house, for an adult. */
export const seats = (...slots: number[]): Wanted[] =>
  slots.map(slot => {
    const { areaId, ticketType } = smallHouse.hall
    return { pick: 'slot', eventId: smallHouse.eventId, areaId, slot, ticketType, priceType: 'adult' }
  })

/** Any `count` places on the small house's floor. */
export const standing = (count: number): Wanted[] => [
  {
    pick: 'any',
    eventId: smallHouse.eventId,
    count,
    ticketType: smallHouse.floor.ticketType,
    priceType: 'adult',
  },
]

/** A cash payment; exact unless `tenderedMinor` is given. */
export const cash = (amountMinor: number, tenderedMinor = amountMinor) => [
  { method: 'cash' as const, amountMinor, tenderedMinor },
]

/** Fresh ids, as a page draws them when a sale begins. */
export const newSale = () => ({ basketId: newId(), orderId: newId() })

/** A basket with these seats. */
export const held = async (till: TestTerminal, ...slots: number[]) => {
  const sale = newSale()
  const basket = await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  return { ...sale, basket }
}
