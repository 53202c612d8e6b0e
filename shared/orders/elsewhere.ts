import type { OldTicket } from './old-ticket'
import type { Order, Payment, PaymentMethod, Refund, TicketLine } from './order'

/* Orders that an import has brought from the venue's earlier system, or from an agency. */

/** Stands for the till in such an order. Its numbers are in no ledger, and may have gaps. */
export const tillElsewhere = 'X00'

/** The `oldPrice` of a ticket whose price has the name that the venue gives it. */
export const asListed = 'listed'

/** Money that came through no drawer, card terminal or account of a till. */
export const methodsElsewhere = ['before', 'agency'] as const satisfies PaymentMethod[]

export const isElsewhere = ({ method }: { method: string }): boolean =>
  methodsElsewhere.some(candidate => candidate === method)

export const wasPaidElsewhere = ({ payments }: Pick<Order, 'payments'>): boolean => payments.some(isElsewhere)

const byAgency = (money: readonly (Payment | Refund)[]): number =>
  money.reduce((all, payment) => all + (payment.method === 'agency' ? payment.amountMinor : 0), 0)

/** What an agency has taken for an order, and has not refunded. */
export const withAgencyMinor = ({ payments, refunds }: Pick<Order, 'payments' | 'refunds'>): number =>
  byAgency(payments) - byAgency(refunds.filter(refund => refund.status !== 'due'))

/** What an agency has yet to refund, because a performance was called off. */
export const dueFromAgency = ({ refunds }: Pick<Order, 'refunds'>): Refund[] =>
  refunds.filter(refund => refund.status === 'due' && refund.method === 'agency')

/** Long numbers are printed in groups, and scanned without the spaces or hyphens. */
export const withoutGaps = (code: string): string =>
  /^\d{1,5}(( \d{2,6})+( \d)?|(-\d{3,6}){2,}(-\d\d?)?)$/.test(code) ? code.replace(/[ -]/g, '') : code

/** The barcodes that a scanned text can stand for, the likeliest first. alf.io prints a signature after the exported id, and a scanner may send UPC as EAN, with a 0 in front. */
export const oldCodesIn = (scanned: string): string[] => [
  ...new Set([scanned.trim(), withoutGaps(scanned.trim())]),
  ...(/(?<=^0)\d{12}$/.exec(scanned.trim()) ?? []),
  ...(/^\d{12}$/.test(scanned.trim()) ? [`0${scanned.trim()}`] : []),
  ...(/^[0-9a-f-]{36}(?=\/)/i.exec(scanned.trim()) ?? []),
]

/** Whether a ticket has no barcode but that of `first`. */
export const isOfParty = (ticket: OldTicket, first: OldTicket): boolean =>
  !ticket.code && ticket.eventId === first.eventId && ticket.partyCode !== undefined && ticket.partyCode === first.code

/**
 * The papers of an imported order. Each stands for a first printing, or for none that holds if its barcode was replaced.
 * @param kept the order's tickets. A party's one barcode stands for another of them once its own has gone back or was printed again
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

/** The tickets that have a scanned barcode. A subscriber's card stands for several. A scanner may get capitals wrong. */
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

/** How due money will go back. Undefined if nobody here knows how it came. */
export const dueWay = ({
  method,
  cameBefore,
}: {
  method: PaymentMethod
  cameBefore?: boolean | undefined
}): PaymentMethod | undefined => (cameBefore ? undefined : method)

/** Whether some of these due refunds would go back another way than their money came. */
export const isOtherWay = (due: readonly Refund[], way: PaymentMethod | undefined): boolean =>
  way !== undefined && due.some(refund => (dueWay(refund) ?? way) !== way)
