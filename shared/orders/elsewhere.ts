import type { OldTicket } from './old-ticket'
import type { Order, Place, TicketLine } from './order'
import { isSamePlace, keptLines } from './order-rules'

export { dueFromThirdParty as dueFromAgency } from './payment-methods'

/* What an order keeps from the venue's previous system or from an agency. These functions work for any order. */

/** The placeholder till id for imported orders. Its numbers are not tracked in any terminal's sequences and may have gaps. */
export const tillElsewhere = 'X00'

/** The `oldPrice` of a ticket whose price name matches the venue's own. */
export const asListed = 'listed'

/** Whether an import recorded this payment. The audit uses this rather than the traits that it checks. */
export const isElsewhere = ({ method }: { method: string }): boolean =>
  method === 'before' || method === 'agency'

/** Where an order was made. An imported order has no `till`, and usually only a date. `number` is the other system's. */
export const originOf = ({ terminalId, elsewhere }: Pick<Order, 'terminalId' | 'elsewhere'>) => ({
  till: terminalId === tillElsewhere ? undefined : terminalId,
  hasTime: !elsewhere,
  agency: elsewhere?.agency,
  number: elsewhere?.number,
})

/** Long numbers are printed in groups, and scanned without the spaces or hyphens. */
export const withoutGaps = (code: string): string =>
  /^\d{1,5}(( \d{2,6})+( \d)?|(-\d{3,6}){2,}(-\d\d?)?)$/.test(code) ? code.replace(/[ -]/g, '') : code

/**
 * The barcodes that scanned text could represent, most likely first. There can be several, because alf.io prints a
 * signature after the exported id, and a scanner may send a UPC as an EAN with a leading 0.
 */
export const oldCodesIn = (scanned: string): string[] => [
  ...new Set([scanned.trim(), withoutGaps(scanned.trim())]),
  ...(/(?<=^0)\d{12}$/.exec(scanned.trim()) ?? []),
  ...(/^\d{12}$/.test(scanned.trim()) ? [`0${scanned.trim()}`] : []),
  ...(/^[0-9a-f-]{36}(?=\/)/i.exec(scanned.trim()) ?? []),
]

/** Whether a ticket has no barcode of its own and shares the barcode of `first`. */
export const isOfParty = (ticket: OldTicket, first: OldTicket): boolean =>
  !ticket.code &&
  ticket.eventId === first.eventId &&
  ticket.partyCode !== undefined &&
  ticket.partyCode === first.code

/**
 * The printed tickets of an imported order. Each counts as the first issue, unless its barcode was replaced, which makes
 * it invalid.
 * @param kept the order's tickets. If the ticket with a party's shared barcode is returned or reprinted, the barcode
 * passes to another of these tickets
 */
export function oldPapersOf({ elsewhere }: Pick<Order, 'elsewhere'>, kept: readonly TicketLine[] = []) {
  const { tickets = [] } = elsewhere ?? {}
  const isKept = (ticket: OldTicket) =>
    !ticket.isCancelled &&
    kept.some(
      ({ eventId, areaId, slot, issue = 1 }) =>
        issue === 1 && eventId === ticket.eventId && areaId === ticket.areaId && slot === ticket.slot,
    )
  return tickets.flatMap(original => {
    const { code, formerCodes = [], ...ticket } = original
    const heir =
      original.isCodeShared && !isKept(original)
        ? tickets.find(other => isOfParty(other, original) && isKept(other))
        : undefined
    return [
      ...(code ? [{ ...ticket, ...heir, code, issue: 1 }] : []),
      ...formerCodes.map(former => ({ ...ticket, code: former, issue: 0 })),
    ]
  })
}

/** The numbers and barcodes that find an order, but that no till's audit trail lists. */
export const oldCodesOf = ({ number, elsewhere }: Order): string[] =>
  elsewhere ? [number, elsewhere.number || [], oldPapersOf({ elsewhere }).map(({ code }) => code)].flat() : []

/** Each barcode that a party shares, with the tickets that it still admits. */
export function partiesOf(order: Order) {
  const { tickets = [] } = order.elsewhere ?? {}
  return tickets
    .filter(first => first.isCodeShared)
    .map(first => {
      const party = tickets.filter(one => !one.isCancelled && (one === first || isOfParty(one, first)))
      const lines = keptLines(order).filter(
        line => (line.issue ?? 1) === 1 && party.some(one => isSamePlace(one, line)),
      )
      return { code: first.code, lines }
    })
}

/** The tickets that match a scanned barcode. A subscriber's card matches several. Scanners may get the letter case wrong. */
export function ticketsWithCode<Ticket extends Pick<OldTicket, 'code'>>(
  tickets: readonly Ticket[],
  scanned: string,
): Ticket[] {
  const texts = oldCodesIn(scanned)
  const { code } =
    texts.map(text => tickets.find(ticket => ticket.code === text)).find(Boolean) ??
    tickets.find(ticket => texts.some(text => text.toLowerCase() === ticket.code?.toLowerCase())) ??
    {}
  return code ? tickets.filter(ticket => ticket.code === code) : []
}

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

/** Divides a reservation's origin when `leaving` is split off. Each old barcode follows its ticket, and the old number finds both parts. */
export function splitOrigin({ elsewhere }: Order, leaving: readonly Place[]) {
  if (!elsewhere) return {}
  const isGoing = (ticket: OldTicket) =>
    !ticket.isCancelled && leaving.some(line => isSamePlace(line, ticket))
  const all = withPartyCodesKept(elsewhere.tickets, isGoing)
  const going = all.filter(isGoing).map(({ formerCodes: _, ...own }) => own)
  // The old order still lists the split-off tickets, so that a later import does not add them again.
  const tickets = all.map(one => (isGoing(one) ? { ...one, code: undefined, isSplitOff: true } : one))
  return {
    stays: { elsewhere: { ...elsewhere, tickets } },
    goes: { elsewhere: { number: elsewhere.number, tickets: going } },
  }
}
