import type { PlaceSelection } from '#shared/selling/contract'

/** A request for several tickets of one type. It gives each ticket's price type and the number of wheelchair places. */
export interface TicketRequest {
  ticketType: string
  priceTypes: readonly string[]
  accessible: number
}

/** Derives the ticket request from a hold request; undefined if the hold names specific seats or mixes ticket types. */
export function requestOf(
  wanted: readonly PlaceSelection[],
): (TicketRequest & { eventId: string }) | undefined {
  const [first] = wanted
  if (!first || first.pick === 'slot') return undefined
  const priceTypes: string[] = []
  let accessible = 0
  for (const want of wanted) {
    if (want.pick === 'slot' || want.eventId !== first.eventId || want.ticketType !== first.ticketType)
      return undefined
    if (want.pick === 'best') accessible += want.accessible ?? 0
    const named = want.pick === 'best' ? want.priceTypes : undefined
    priceTypes.push(...(named ?? Array<string>(want.count).fill(want.priceType ?? '')))
  }
  return { eventId: first.eventId, ticketType: first.ticketType, priceTypes, accessible }
}
