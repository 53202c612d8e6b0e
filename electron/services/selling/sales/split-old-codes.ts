import { isOfParty } from '#shared/orders/elsewhere'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { Order } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'

/** A party's shared barcode stays with the members who have yet to pay. The others get the venue's own tickets. */
function withPartyCodesKept(
  tickets: readonly OldTicket[],
  isGoing: (own: OldTicket) => boolean,
): OldTicket[] {
  const all = [...tickets]
  for (const [n, first] of tickets.entries()) {
    const heir =
      first.isCodeShared &&
      isGoing(first) &&
      all.find(
        ticket => isOfParty(ticket, first) && !isGoing(ticket) && !ticket.isCancelled && !ticket.isSplitOff,
      )
    if (!heir) continue
    all[all.indexOf(heir)] = { ...heir, code: first.code, isCodeShared: true, partyCode: undefined }
    all[n] = { ...first, code: undefined, isCodeShared: undefined }
  }
  return all
}

/** When an imported reservation is split, each old barcode follows its ticket. The old order number matches both parts. */
export function withOldCodes<Goes extends Pick<Order, 'lines'>>(
  { elsewhere }: Order,
  stays: Order,
  goes: Goes,
): { stays: Order; goes: Goes & Pick<Order, 'elsewhere'> } {
  if (!elsewhere) return { stays, goes }
  const isGoing = (ticket: OldTicket) =>
    !ticket.isCancelled && goes.lines.some(line => isSamePlace(line, ticket))
  const all = withPartyCodesKept(elsewhere.tickets, isGoing)
  const going = all.filter(isGoing)
  // The old order still lists the split-off tickets, so that a later import does not add them again.
  const tickets = all.map(ticket =>
    going.includes(ticket) ? { ...ticket, code: undefined, isSplitOff: true } : ticket,
  )
  return {
    stays: { ...stays, elsewhere: { ...elsewhere, tickets } },
    goes: {
      ...goes,
      elsewhere: { number: elsewhere.number, tickets: going.map(({ formerCodes: _, ...own }) => own) },
    },
  }
}
