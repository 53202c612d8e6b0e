import type { OldTicket } from './old-ticket'
import type { Order, TicketLine } from './order'

export { dueFromThirdParty as dueFromAgency } from './payment-methods'

/* Orders imported from the venue's previous system or from an agency. */

/** The placeholder till id for imported orders. Its numbers are not tracked in any terminal's sequences and may have gaps. */
export const tillElsewhere = 'X00'

/** The `oldPrice` of a ticket whose price name matches the venue's own. */
export const asListed = 'listed'

/** Whether an import recorded this payment. The audit uses this rather than the traits that it checks. */
export const isElsewhere = ({ method }: { method: string }): boolean =>
  method === 'before' || method === 'agency'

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
