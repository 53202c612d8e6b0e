import type { MovedCustomers } from '#shared/moves/contract'
import { terminal } from '../../transport'
import { showDocument } from '../../ui/documents'

const placesOf = (eventId: string, tickets: MovedCustomers['tickets']) =>
  tickets.map(({ to: { areaId, slot } }) => ({ eventId, areaId, slot }))

export const owedOf = ({ tickets }: MovedCustomers) => tickets.filter(({ isOwed }) => isOwed)

/** Reissues the tickets that these customers already have, order by order. Prints the new tickets if the till has a printer. */
export async function reissue(eventId: string, guests: readonly MovedCustomers[]): Promise<void> {
  for (const one of guests) {
    const places = placesOf(eventId, owedOf(one))
    await terminal.paper.reprint({ orderId: one.owner.orderId, operationId: one.printId, places })
  }
}

/** Opens these customers' moved tickets as one document. */
export async function openTickets(eventId: string, guests: readonly MovedCustomers[]): Promise<void> {
  const orders = guests.map(({ owner, tickets }) => ({
    orderId: owner.orderId,
    places: placesOf(eventId, tickets),
  }))
  showDocument(await terminal.paper.sheets({ orders }))
}
