import type { Order, Place, TicketLine } from './order'

/*
 * A ticket keeps one id for life: its first performance and place, `<event>/<area>.<slot>`. A line stores only the part
 * that cannot be derived from its current place.
 */

type Identified = Place & Pick<TicketLine, 'ticketId'>

export const placeId = ({ areaId, slot }: Pick<Place, 'areaId' | 'slot'>): string => `${areaId}.${slot}`

/** The id that the doors record. At the ticket's first performance, it omits the event. */
export const doorIdOf = (line: Identified): string => line.ticketId ?? placeId(line)

/** @param line a line of an order that has been through `withTicketIds` */
export const ticketIdOf = (line: Identified): string =>
  line.ticketId?.includes('/') ? line.ticketId : `${line.eventId}/${doorIdOf(line)}`

export function withTicketId(line: TicketLine, id: string): TicketLine {
  if (ticketIdOf(line) === id) return line
  const { ticketId: _, ...rest } = line
  const ticketId = id.startsWith(`${line.eventId}/`) ? id.slice(line.eventId.length + 1) : id
  return ticketId === placeId(line) ? rest : { ...rest, ticketId }
}

/**
 * Gives each new line the id of the replaced line at the same position. Any further line gets an id that the order has
 * never had. An order without entries cannot store these ids, so its lines are returned unchanged.
 */
export function succeeding(
  order: Order,
  replaced: readonly TicketLine[],
  lines: readonly TicketLine[],
): TicketLine[] {
  if (!order.entries) return [...lines]
  const used = new Set(
    [...order.lines, ...(order.exchanges ?? []).flatMap(({ from }) => from)].map(ticketIdOf),
  )
  return lines.map((line, n) => {
    let id = ticketIdOf(replaced[n] ?? line)
    while (!replaced[n] && used.has(id)) id += '_'
    used.add(id)
    return withTicketId(line, id)
  })
}

/** What suggests that two tickets are for the same person, from the strongest evidence to none. */
const likenesses: ((line: TicketLine) => unknown[] | undefined)[] = [
  ({ season, eventId }) => season && [season.holderId, eventId],
  ({ season }) => season && [season.holderId],
  ({ eventId, priceType, seatKind }) => [eventId, priceType, seatKind],
  ({ eventId, priceType }) => [eventId, priceType],
  ({ eventId }) => [eventId],
  ({ priceType, seatKind }) => [priceType, seatKind],
  ({ priceType }) => [priceType],
  () => [],
]

/** Orders the two sides of an exchange so that each ticket has the position of its successor. Unpaired tickets come last. */
export function inPairs(
  given: readonly TicketLine[],
  taken: readonly TicketLine[],
): { from: TicketLine[]; to: TicketLine[] } {
  const unpaired = new Set(given)
  const predecessors = new Map<TicketLine, TicketLine>()
  for (const likeness of likenesses) {
    const keyOf = (line: TicketLine) => likeness(line)?.join(' ')
    const alike = new Map<string | undefined, TicketLine[]>()
    for (const line of unpaired) alike.get(keyOf(line))?.push(line) ?? alike.set(keyOf(line), [line])
    alike.delete(undefined)
    for (const line of taken) {
      const predecessor = predecessors.has(line) ? undefined : alike.get(keyOf(line))?.shift()
      if (predecessor && unpaired.delete(predecessor)) predecessors.set(line, predecessor)
    }
  }
  const paired = taken.filter(line => predecessors.has(line))
  return {
    from: [...paired.flatMap(line => predecessors.get(line) ?? []), ...unpaired],
    to: [...paired, ...taken.filter(line => !predecessors.has(line))],
  }
}
