import type { ImportEntry } from '#shared/imports/entries'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { Place } from '#shared/orders/order'
import { nameOn } from '#shared/orders/order-rules'
import { placeAt } from '../../../../data/replica'
import { buyerNamed } from '../../../customers'
import { readOrders } from '../../../orders'
import type { EntryImportResult, ListImportDependencies } from '../shelf'
import { movesAway, type TicketMatch } from './matching'
import type { ImportedOrders, KnownOrder } from './orders'
import type { ImportPlaces, PlaceOccupant } from './places'

export type SeatingVerdict = Pick<EntryImportResult, 'fate' | 'refused' | 'after'>

/**
 * Finds a place for each new or moved ticket in a row. Either all are placed or none is. If `isLeft` reports that another
 * ticket in the order has vacated a seat, that seat is available to the row's ticket `n`.
 */
export function createSeating(
  { connection, replica }: ListImportDependencies,
  orders: ImportedOrders,
  places: ImportPlaces,
) {
  async function nameOf(holder: PlaceOccupant): Promise<string> {
    if ('name' in holder) return holder.name
    const known = orders.byId.get(holder.orderId)
    const { order } = (known ? undefined : await readOrders(connection, [holder.orderId]))?.[0] ?? {}
    const username = (known ?? order)?.buyer
    const name =
      known?.buyerName ?? (username ? (await buyerNamed(connection, username))?.name : order && nameOn(order))
    return [name, known?.elsewhere.agency, known?.elsewhere.number ?? (known ?? order)?.number]
      .filter(Boolean)
      .join(', ')
  }

  return async function seat(
    entry: ImportEntry<'tickets'>,
    eventId: string,
    matches: readonly (TicketMatch | undefined)[],
    meant: readonly KnownOrder[],
    isLeft: (place: Place, n: number) => boolean,
  ): Promise<Place[] | SeatingVerdict> {
    const inventory = replica.state.inventories.get(eventId)
    const agency = entry.agency?.name
    const found: Place[] = []
    const fresh: Place[] = []
    let verdict: SeatingVerdict | undefined
    for (const [n, { areaId, slot, among, needs, code = '' }] of entry.tickets.entries()) {
      const refused = async (
        reason: NonNullable<EntryImportResult['refused']>['reason'],
        holder: PlaceOccupant = { name: '' },
      ): Promise<SeatingVerdict> => ({
        fate: 'refused',
        refused: { reason, ticket: n, other: await nameOf(holder) },
      })
      const { old } = matches[n] ?? {}
      const named = areaId !== undefined && slot !== undefined ? { eventId, areaId, slot } : undefined
      const stays =
        old && !old.isCancelled && old.eventId === eventId && !movesAway(entry.tickets[n], old)
          ? old
          : undefined
      const place =
        stays ??
        named ??
        ((among ?? needs) && places.pick(eventId, areaId, agency, { among, needs })) ??
        places.pick(eventId, areaId, agency)
      const isOwn = stays !== undefined || (named !== undefined && isLeft(named, n))
      const holder = place && !isOwn ? places.holderOf(place, agency) : undefined
      const owner = orders.withCode(code)
      const hasCode = (ticket: OldTicket) =>
        ticket !== old &&
        ticket.code?.toLowerCase() === code.toLowerCase() &&
        !ticket.isCancelled &&
        (ticket.eventId === eventId || !(owner && meant.includes(owner)))
      if (owner?.elsewhere.tickets.some(hasCode)) verdict = await refused('code-taken', owner)
      else if (code && entry.tickets.findIndex(ticket => ticket.code === code) < n)
        verdict = await refused('code-taken')
      else if (!place) verdict = await refused(inventory?.areas.size === 0 ? 'no-places' : 'full')
      else if (inventory && !placeAt(replica.state, inventory, place)) verdict = await refused('no-places')
      // The venue has moved one of this order's tickets to that seat, or to another plan.
      else if (
        holder &&
        'orderId' in holder &&
        meant.some(order => order.orderId === holder.orderId && !order.isOpen)
      )
        verdict = { fate: 'kept' }
      else if (holder) verdict = await refused(('reason' in holder && holder.reason) || 'seat-taken', holder)
      if (verdict || !place) break
      found.push(place)
      if (isOwn) continue
      fresh.push(place)
      places.plan(place, 'this row')
    }
    if (verdict) for (const place of fresh) places.plan(place)
    return verdict ?? found
  }
}
