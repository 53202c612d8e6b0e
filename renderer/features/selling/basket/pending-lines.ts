import type { BillGroup, BillLine } from '../../../sale/rules/bill'
import { named } from '../../../ui/text'
import type { Gathering } from '../desk'
import { type FoldedLine, foldedFrom, foldedLines } from './folded-lines'

/** Seats of one price that a price key has requested, but that are not held yet. */
interface PendingSeats {
  kind: 'pending'
  count: number
  /** The names of the ticket type and the price. */
  detail: string
}

/** A folded line also reports the pending seats that will join it. */
type ShownLine = BillLine | (FoldedLine & { pendingCount?: number }) | PendingSeats

type ShownGroup = Omit<BillGroup, 'lines'> & { lines: ShownLine[] }

/** The basket's lines by event. Pending seats take the space that they will need once they are held. */
export function withPending(held: readonly BillGroup[], pending: readonly Gathering[]): ShownGroup[] {
  const groups: ShownGroup[] = held.map(group => ({ ...group, lines: foldedLines(group.lines) }))
  for (const { eventId, ticketType, priceTypes, names } of pending) {
    const { eventName, eventStart, ticketName, prices } = names
    const group = groups.find(known => known.eventId === eventId) ?? {
      eventId,
      eventName,
      eventStart,
      lines: [],
    }
    if (!groups.includes(group)) groups.push(group)
    for (const price of prices) {
      const count = priceTypes.filter(priceType => priceType === price.priceType).length
      const detail = `${named(ticketName)} · ${named(price.name)}`
      const folded = group.lines.findLast(
        line =>
          line.kind === 'folded' &&
          line.of.ticketType === ticketType &&
          line.of.priceType === price.priceType,
      )
      if (folded?.kind === 'folded') folded.pendingCount = (folded.pendingCount ?? 0) + count
      else if (count >= foldedFrom) group.lines.push({ kind: 'pending', count, detail })
      else for (let n = 0; n < count; n++) group.lines.push({ kind: 'pending', count: 1, detail })
    }
  }
  return groups
}
