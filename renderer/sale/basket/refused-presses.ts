import type { PlaceSelection } from '#shared/selling/contract'
import { requestOf } from '../rules/requests'

/** A key that comes sooner after a refusal was pressed before the cashier had read it. */
const readsWithinMs = 1200

/**
 * Adds up the presses of price keys that a sold-out zone refuses one after another, so that the till offers other places
 * for the whole party.
 * @returns a function to call with each refused request, the basket's tickets that it included, and when it was made
 */
export function refusedPresses(now = () => performance.now()) {
  let last = { more: [] as Extract<PlaceSelection, { pick: 'any' }>[], atMs: 0 }
  return (wanted: readonly PlaceSelection[], heldTickets: readonly { priceType: string }[], askedAtMs: number): PlaceSelection[] => {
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
