import type { ImportEntry } from '#shared/imports/entries'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { ListImportDependencies, ImportBatch } from '../shelf'
import { isImported, isStillThere, type TicketMatch } from './matching'
import type { KnownOrder } from './orders'

/** Which of the venue's tickets a file has meant so far, and which it lacks. */
export function createMeant({ replica, clock }: ListImportDependencies) {
  const matched = new WeakSet<OldTicket>()

  /** The valid tickets of these orders that no row has meant so far. */
  const unmatched = (those: Iterable<KnownOrder>): TicketMatch[] =>
    [...those].flatMap(order =>
      order.elsewhere.tickets.flatMap(old => (old.isCancelled || matched.has(old) ? [] : { order, old })),
    )

  /** Two lists may use one number for two people. These are the orders of the buyers whom this file means. */
  function ofSameBuyer(family: readonly KnownOrder[]): KnownOrder[] {
    const meant = family.filter(order => order.elsewhere.tickets.some(old => matched.has(old)))
    return family.filter(({ buyer }) => meant.some(order => order.buyer === buyer))
  }

  const isAhead = (eventId: string) =>
    Date.parse(replica.state.inventories.get(eventId)?.event?.value.start ?? '') > clock.now()

  /** Those for coming performances that the file has no row for. */
  const onOtherDates = (those: readonly KnownOrder[], { eventIds }: ImportBatch) =>
    unmatched(those.filter(order => order.isOpen)).filter(
      ({ old: { eventId } }) => !eventIds.includes(eventId) && isAhead(eventId),
    )

  /** Whether a ticket is still valid for a coming performance, for which the file's order has no row any more. */
  const isLeftByFile = (match: TicketMatch, { order }: ImportEntry<'tickets'>, { part }: ImportBatch) =>
    isImported(match.order) &&
    isStillThere(match) &&
    isAhead(match.old.eventId) &&
    !(part as ImportEntry<'tickets'>[]).some(
      other => other.order.key === order.key && other.performance === match.old.eventId,
    )

  return { isLeftByFile, matched, unmatched, ofSameBuyer, onOtherDates, isAhead }
}
