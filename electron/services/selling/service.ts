import { randomInt, randomUUID } from 'node:crypto'
import { join } from 'node:path'
import type { CardOutcome } from '#shared/cards/card-terminal'
import type { Service } from '#shared/contract/service'
import type { Order } from '#shared/orders/order'
import type { Released, SaleReceipt, Till } from '#shared/selling/contract'
import { ClusterFailure } from '../../cluster/etcd/model'
import { Feed } from '../../data/replica'
import type { TerminalParts } from '../../terminal/uses'
import { type BasketService, createBaskets } from './baskets'
import { createHoldLeases } from './baskets/hold-lease'
import { createHolding, type HoldInput, type Holding } from './baskets/holding'
import type { OpenBasket } from './baskets/open-basket'
import { createOpenBaskets } from './baskets/open-baskets'
import { createRepricing, type Repricing } from './baskets/repricing'
import { type Blocks, createBlocks } from './blocks'
import { type BlockBasket, createBlockBasket } from './blocks/block-basket'
import { createUnblockIntoBasket, type UnblockIntoBasket } from './blocks/unblock-into-basket'
import { createOrderChanges, type OrderChanges } from './changes'
import type { DoneStep } from './done-step'
import { journalName, openJournal } from './journal'
import { forgetErased } from './journal/forgetting'
import { findSalesAhead, unlessIllegible } from './journal/recovering'
import { untoldIn } from './journal/untold'
import type { PostingOptions } from './posting'
import { createSales, type SalesService } from './sales'
import { createOpenPayments } from './sales/open-payments'
import type { Seller } from './seller'
import { createOverdue, type Overdue, placesAt } from './time/overdue'
import { reserveOffer, type WaitingListOffer } from './waiting/reserve'

/** A terminal's selling operations. Refusals and cluster failures are thrown; the router turns them into messages. */
export interface SellingService extends Omit<Holding, 'hold'>, Repricing, SalesService, OrderChanges {
  /** Holds places in a basket. Releases overdue reservations if needed, and reports each to `onReleased`. */
  hold(
    seller: Seller,
    input: HoldInput,
    onReleased?: (released: Released) => void,
  ): ReturnType<Holding['hold']>
  /** Calls `listener` after every sale and step, before the page gets its answer. The listener must not throw. */
  onDone(listener: (done: DoneStep) => void): void
  /** A payment's outcome at this till's Stripe reader. Undefined if the reader certainly took nothing. */
  atReader(paymentId: string): CardOutcome | undefined
  consultReader(source: SellingService['atReader']): void
  prepare(input: { orderId: string }): void
  overduePlaces: Service<'selling'>['overdue']
  /** Reserves available places for a customer on a waiting list. `onDone` listeners are not notified. */
  reserveOffer(offer: WaitingListOffer): ReturnType<typeof reserveOffer>
  readonly overdue: Pick<Overdue, 'list' | 'noShows' | 'release'>
  readonly till: Feed<Till, Till>
  readonly blocks: Blocks & BlockBasket & UnblockIntoBasket
  readonly baskets: BasketService
  view(basket: OpenBasket): Till['baskets'][number]
  /** Returns one of this terminal's open baskets, or undefined if the basket has ended. */
  basket(basketId: string): Till['baskets'][number] | undefined
  /**
   * Settles the work that an earlier run of this terminal left open. Each unfinished sale is either found or given a
   * tombstone, and leftover holds are freed.
   *
   * Call this before selling, and again if it fails. Nothing is held or sold until it succeeds, because new work would be
   * mistaken for a leftover.
   * @throws ClusterFailure
   */
  recover(): Promise<void>
  /** The sales that turned out to be complete during recovery. The list is cleared when the next customer is served. */
  recovered(): readonly SaleReceipt[]
  /** Records that a cashier has read the outcome of these interrupted sales and steps. */
  told(ids: readonly string[]): void
  /** Whether a restart interrupted this sale or step. The feed reports it until `told` is called. */
  wasCutShort(id: string): boolean
  /** Removes the names of erased customers from the terminal's journal. */
  forgetErased(): Promise<void>
  close(): Promise<void>
}

export interface SellingOptions extends TerminalParts, PostingOptions {
  dataDir: string
  /** How long a basket holds its places. */
  holdTtlMs: () => number
  /** Returns a number in [0, 1), used to pick among the available place numbers. */
  random?: () => number
}

/** Opens the terminal's journal and starts selling with it. */
export async function createSelling(options: SellingOptions): Promise<SellingService> {
  const { dataDir, log } = options
  const random = options.random ?? (() => randomInt(2 ** 32) / 2 ** 32)
  const journal = await openJournal(join(dataDir, journalName), log)
  options.auditLog.goOnAfter(journal.lastNumbersOf(options.terminalId), journal.lastMark)
  // A page that reconnects always starts from a snapshot, since its old countdowns are useless.
  const epoch = randomUUID()
  let changes = 0
  const publish = () => till.publish(++changes, now())
  /** Why the last recovery failed, if it did. */
  let unsettled: ClusterFailure | undefined
  const requireSettled = () => {
    if (!unsettled) return
    const { message, reason } = unsettled
    // Nothing was sent for this request, whatever happened to the recovery's messages.
    throw new ClusterFailure('unavailable', message, reason, { cause: unsettled })
  }
  const leases = createHoldLeases({ ...options, requireSettled })
  const baskets = createOpenBaskets({ ...options, leases, onChange: publish })
  const openPayments = createOpenPayments({ ...options, onChange: publish })
  const now = (): Till => ({ baskets: baskets.list(), ...untoldIn(journal), paying: openPayments.list() })
  const till = new Feed<Till, Till>(() => ({ epoch, revision: changes, value: now() }))
  const holding = createHolding({ ...options, random, leases, baskets })
  const desk = createBaskets({ ...options, leases, baskets })
  const listeners = [({ order }: DoneStep) => openPayments.note(order)]
  const onDone = (done: DoneStep) => {
    for (const listener of listeners) listener(done)
  }
  let atReader: SellingService['atReader'] | undefined
  const onMade = (order: Order) => {
    // Once the next customer is served, the notices from before the restart are no longer needed.
    const isUnattended = order.guestOf !== undefined || order.lines.some(line => line.season?.isRenewal)
    if (!isUnattended) told([...journal.untold.keys()])
    onDone({ order, ...(isUnattended && { isUnattended }) })
  }
  const sales = createSales({ ...options, random, journal, baskets, requireSettled, onMade })
  const blocks = {
    ...createBlocks(options),
    ...createBlockBasket({ ...options, baskets }),
    ...createUnblockIntoBasket({ ...options, random, leases, baskets }),
  }
  // An interrupted step that was never applied has now been redone or superseded.
  listeners.push(({ order, isUnattended }) => {
    const undone = [...journal.untold].filter(([, one]) => one.orderId === order.orderId && !one.isDone)
    if (!isUnattended) told(undone.map(([id]) => id))
  })
  const steps = createOrderChanges({ ...options, journal, baskets, onDone })
  const overdue = createOverdue({ ...options, releaseReservation: steps.releaseReservation })

  const told = (ids: readonly string[]) => {
    const untold = ids.filter(id => journal.untold.has(id) || journal.unseen.has(id))
    if (untold.length === 0) return
    journal.told(untold)
    publish()
  }

  const settleLeftovers = async () => {
    await findSalesAhead(journal, options)
    for (const orderId of [...journal.open.keys()])
      await unlessIllegible(log, orderId, async () => {
        const receipt = await sales.settle(orderId)
        log.info(
          { 'event.action': 'sale-recovered', 'order.id': orderId, 'order.made': receipt !== undefined },
          'determined the outcome of a sale',
        )
      })
    await steps.recoverSteps()
    await desk.takeLeftovers()
    await openPayments.find()
    // Read the sequences now, so that the first sale does not have to wait for them.
    await options.auditLog.latest()
  }

  return {
    ...holding,
    hold: (seller, input, onReleased = () => {}) =>
      overdue.makingRoom(seller, input.wanted, () => holding.hold(seller, input), onReleased),
    prepare({ orderId }) {
      if (!unsettled) journal.writeAhead(orderId)
    },
    overdue,
    overduePlaces: async ({ eventId }) => ({ places: placesAt(eventId, await overdue.noShows(eventId)) }),
    reserveOffer: offer => reserveOffer(options, offer),
    ...createRepricing({ ...options, baskets }),
    ...steps,
    ...sales,
    onDone: listener => void listeners.push(listener),
    atReader: paymentId => atReader?.(paymentId),
    consultReader(source) {
      atReader = source
    },
    async settle(orderId) {
      const receipt = await sales.settle(orderId)
      if (receipt) onDone({ order: receipt.order })
      return receipt
    },
    till,
    blocks,
    baskets: desk,
    view: baskets.view,
    basket(basketId) {
      const open = baskets.get(basketId)
      return open && baskets.view(open)
    },
    async recover() {
      try {
        await settleLeftovers()
        unsettled = undefined
      } catch (error) {
        if (error instanceof ClusterFailure) unsettled = error
        throw error
      }
      publish()
    },
    recovered: () => untoldIn(journal).recovered,
    told,
    forgetErased: () => forgetErased(options, journal, join(dataDir, journalName)),
    wasCutShort: id => journal.cutShort.has(id),
    async close() {
      desk.close()
      openPayments.close()
      baskets.close()
      await journal.close()
    },
  }
}
