import type { ImportEntry } from '#shared/imports/entries'
import type { ImportOutcome } from '#shared/imports/fates'
import { isSamePlace } from '#shared/orders/order-rules'
import type { ImportBatch } from '../shelf'
import type { TicketImportContext } from './desk'
import type { TicketMatch } from './matching'
import { familyOf, type KnownOrder } from './orders'

type OrderSaleEntry = ImportEntry<'tickets'>

/** What the rows of one order of the file have come to so far. */
export interface OrderRowsSummary {
  hasValid: boolean
  /** One of them did not come in, so the file does not have the order whole. */
  isLacking: boolean
  /** Its buyer, its note, its day or its deposit has changed, and so have all of them. */
  isAmended?: boolean | undefined
  /** The username of the last one's buyer. */
  buyer?: string | undefined
  /** The orders whose tickets they have meant. */
  orders: Set<KnownOrder>
  /** The tickets that they have moved, as they were. */
  moved: TicketMatch[]
}
export const noRows = (): OrderRowsSummary => ({ hasValid: false, isLacking: false, orders: new Set(), moved: [] })

/** Cancels what an earlier file had of an order, and this one lacks. @returns the last row's fate and the lost tickets, if there were any */
export async function cancelRest(
  desk: TicketImportContext,
  rows: OrderRowsSummary,
  entry: OrderSaleEntry,
  turn: ImportBatch,
): Promise<{ fate: ImportOutcome; lost: OrderSaleEntry | undefined } | undefined> {
  const { orders, places, drafts, ofSameBuyer, unmatched, onOtherDates, entryOf } = desk
  const named = ofSameBuyer((await familyOf(orders, entry, '')).family).filter(
    order => entry.order.number || order.buyer === rows.buyer,
  )
  // Without a number, an order whose buyer has a corrected name is known only by its seats.
  const family = entry.order.number ? named : [...new Set([...named, ...rows.orders])]
  const rest = [
    ...unmatched(family).filter(({ order, old }) => order.isOpen && turn.eventIds.includes(old.eventId)),
    ...(entry.order.hasAllDates ? onOtherDates(family, turn) : []),
  ]
  for (const { old } of rest) await places.load(old.eventId)
  // A moved ticket's seat may be among them already, with the ticket that it has displaced.
  const moved = rows.moved.filter(
    ({ old }) => old.eventId === rest[0]?.old.eventId && !rest.some(match => isSamePlace(match.old, old)),
  )
  const [first, ...more] = [...moved, ...rest]
  const lost = first && (await entryOf(first, ...more))
  const { fate } = await drafts.cancel(rest, entry, true)
  if (fate !== 'changed' && fate !== 'came-in-part') return undefined
  return { fate: fate === 'changed' ? 'replaces' : fate, lost }
}
