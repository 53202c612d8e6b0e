import type { PlaceSelection } from '#shared/selling/contract'
import { requestOf } from '../rules/requests'

/** If a key is pressed within this time after a refusal, assume that the cashier has not read the refusal yet. */
const readsWithinMs = 1200

/**
 * Accumulates consecutive price key presses that are refused because the zone is sold out, so that the till can offer
 * alternatives for the whole party.
 * @returns a function to call for each refused request, passing the request, the basket tickets that it included and the
 * time
 */
export function refusedPresses(now = () => performance.now()) {
  let last = { more: [] as Extract<PlaceSelection, { pick: 'any' }>[], atMs: 0 }
  return (
    wanted: readonly PlaceSelection[],
    heldTickets: readonly { priceType: string }[],
    askedAtMs: number,
  ): PlaceSelection[] => {
    const request = requestOf(wanted)
    if (!request) return [...wanted]
    const { eventId, ticketType } = request
    const earlier = last.more.filter(
      one =>
        one.eventId === eventId && one.ticketType === ticketType && askedAtMs < last.atMs + readsWithinMs,
    )
    const pressed = [...request.priceTypes]
    for (const { priceType } of heldTickets) pressed.splice(Math.max(0, pressed.indexOf(priceType)), 1)
    const more = pressed.map(priceType => ({
      pick: 'any' as const,
      eventId,
      ticketType,
      priceType,
      count: 1,
    }))
    last = { more: [...earlier, ...more], atMs: now() }
    return [...wanted, ...earlier]
  }
}
