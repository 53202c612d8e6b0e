import type { OldTicket } from '#shared/orders/old-ticket'
import { caughtUp } from '../../../../terminal/caught-up'
import { termsOf } from '../../venue/terms'
import { codesInUse } from '../codes-in-use'
import { eventShelf } from '../events'
import { once } from '../once'
import type { ListImportContext } from '../shelf'
import { asEntry } from './as-entry'
import { openLists, openPackages } from './beside'
import { openBuyers } from './buyers'
import { createCancelling } from './cancelling'
import { createDrafts } from './drafts'
import { enteredTickets } from './entered'
import type { TicketMatch } from './matching'
import { createMeant } from './meant'
import { type KnownOrder, openOrders } from './orders'
import { createOwnExport } from './own-export'
import { openPlaces } from './places'
import { createRowMatcher } from './row-matcher'
import { createSeating } from './seating'
import { createTwinFinder } from './twins'
import { zerosOf } from './zeros'

/** The state shared by the steps of a ticket import: the venue's records, the drafts, and the tickets matched so far. */
export type TicketImportContext = Awaited<ReturnType<typeof openDesk>>

export async function openDesk(occasion: ListImportContext) {
  const { parts } = occasion
  const { connection, replica, clock } = parts
  await caughtUp(parts)
  const orders = await openOrders(parts)
  const places = openPlaces(parts, orderId => orders.byId.get(orderId)?.elsewhere.agency)
  const isGiftCode = await codesInUse(connection, 'gift')
  const buyers = openBuyers(occasion)
  const entered = once(() => enteredTickets(connection))
  const meant = createMeant(parts)
  const { matched } = meant
  const withZeros = zerosOf(orders.records)
  const drafts = createDrafts(occasion, { orders, places, matched, buyerOf: buyers.buyerOf, entered })
  /** The orders that this file has marked as paid or unpaid. Such a change affects all of an order's rows. */
  const repaid = new WeakSet<KnownOrder>()
  return {
    ...meant,
    replica,
    clock,
    timeZone: termsOf(replica.state, {}).timeZone,
    orders,
    places,
    buyers,
    drafts,
    entered,
    isGiftCode,
    withZeros,
    events: once(() => eventShelf(occasion)),
    packages: once(() => openPackages(occasion)),
    lists: once(() => openLists(occasion)),
    seat: createSeating(parts, orders, places),
    matchRow: createRowMatcher({ matched, withZeros, isBuyerOf: buyers.isBuyerOf }),
    ownExport: createOwnExport(orders),
    twinOf: createTwinFinder(parts, orders, matched),
    cancelRow: createCancelling(drafts, orders, () => clock.now()),
    repaid,
    /** The tickets matched by each refused row, keyed by the row's text. */
    meantByRefused: new Map<string, OldTicket[]>(),
    /** Orders that appear in the file, even if their tickets were not matched. */
    withRefused: new WeakSet<KnownOrder>(),
    /** Converts existing tickets into a row that the preview can show. */
    entryOf: async (first: TicketMatch, ...more: TicketMatch[]) =>
      asEntry(
        [first, ...more],
        first.order.isOpen
          ? first.order.isPaid !== repaid.has(first.order)
          : first.order.held?.value.status !== 'reserved',
        await buyers.buyerNameOf(first.order),
      ),
  }
}
