import type { ImportEntry } from '#shared/imports/entries'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { ImportBatch } from '../shelf'
import { leftBehind, matchOf, type TicketMatch, withCompanions } from './matching'
import type { KnownOrder } from './orders'

type SaleToMatch = ImportEntry<'tickets'>

interface RowMatcherDependencies {
  /** The tickets that have been matched to a row. */
  matched: WeakSet<OldTicket>
  withZeros(entry: SaleToMatch): SaleToMatch
  isBuyerOf(order: KnownOrder, entry: SaleToMatch): Promise<boolean>
}

/** Matches each ticket in a row to one of the venue's tickets in the `meant` orders. No later row can match the same ticket. */
export function createRowMatcher({ matched, withZeros, isBuyerOf }: RowMatcherDependencies) {
  const isMatched = (old: OldTicket) => matched.has(old)
  const codes = new WeakMap<ImportBatch['part'], Set<string | undefined>>()
  function codesOf(part: ImportBatch['part']) {
    const all =
      codes.get(part) ??
      new Set((part as SaleToMatch[]).flatMap(row => withZeros(row).tickets.map(({ code }) => code)))
    codes.set(part, all)
    return all
  }

  async function movedAlong(
    entry: SaleToMatch,
    eventId: string,
    meant: readonly KnownOrder[],
    found: readonly (TicketMatch | undefined)[],
    { part }: ImportBatch,
  ): Promise<TicketMatch[]> {
    const ofBuyer: KnownOrder[] = []
    for (const order of meant.filter(order => order.isOpen))
      if (found.some(match => match?.order === order) || (await isBuyerOf(order, entry))) ofBuyer.push(order)
    if (ofBuyer.length === 0) return []
    const rows = (part as SaleToMatch[]).filter(
      other => other.performance === entry.performance && withZeros(other).order.key === entry.order.key,
    )
    return leftBehind(
      ofBuyer,
      eventId,
      rows.flatMap(row => row.tickets),
      isMatched,
    )
  }

  function taken(match: TicketMatch | undefined) {
    if (match) matched.add(match.old)
    return match
  }

  return async function matchRow(
    entry: SaleToMatch,
    eventId: string,
    meant: readonly KnownOrder[],
    turn: ImportBatch,
  ): Promise<(TicketMatch | undefined)[]> {
    const isCancelled = entry.state === 'cancelled'
    const isWhole = Boolean(entry.order.isWhole)
    const isListed = (code: string) => entry.order.onlyAdds === true || codesOf(turn.part).has(code)
    const isNamedByOrder = (name: string) =>
      (turn.part as SaleToMatch[]).some(
        other =>
          other.order.key === entry.order.key &&
          other.performance === entry.performance &&
          other.tickets.some(({ priceName = other.priceName }) => priceName === name),
      )
    const named = entry.tickets.map(ticket =>
      taken(
        matchOf(meant, eventId, ticket, {
          isCancelled,
          reversal: entry.reversal,
          isWhole,
          isMatched,
          isListed,
          isForOtherRow: ({ priceName }) =>
            Boolean(
              priceName && priceName !== (ticket.priceName ?? entry.priceName) && isNamedByOrder(priceName),
            ),
          number: entry.order.number,
        }),
      ),
    )
    const matches = withCompanions(named, eventId, isMatched).map(taken)
    if (!isWhole || isCancelled || matches.every(Boolean)) return matches
    const left = await movedAlong(entry, eventId, meant, matches, turn)
    return matches.map(match => match ?? taken(left.shift()))
  }
}
