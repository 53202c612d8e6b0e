import { Refusal } from '#shared/contract/refusals'
import { pricesForGuests } from '#shared/events/outsider-prices'
import type { PlaceSelection } from '#shared/selling/contract'
import { audienceRulesOf, capacityOf } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { requireListed } from './programme'
import type { Reservations } from './reservations'
import type { Visit } from './visit'

const countOf = (wanted: readonly PlaceSelection[], eventId?: string) =>
  wanted
    .filter(want => eventId === undefined || want.eventId === eventId)
    .reduce((sum, want) => sum + (want.pick === 'slot' ? 1 : want.count), 0)

/** Limits that stop customers, individually or together, from holding all the seats. Each method throws a Refusal. */
export function createLimits(
  parts: Uses<'replica' | 'clock'>,
  visits: ReadonlySet<Visit>,
  reservations: Reservations,
) {
  const { replica } = parts
  const rules = () => audienceRulesOf(replica.state)

  function requireOffered(want: PlaceSelection) {
    const { eventId, ticketType } = want
    requireListed(parts, eventId)
    const type = replica.state.inventories.get(eventId)?.ticketTypes.get(ticketType)?.value
    const offered = pricesForGuests(found(type, 'ticket type', ticketType))
    for (const asked of (want.pick === 'best' && want.priceTypes) || [want.priceType ?? ''])
      found(
        offered.find(({ priceType }) => priceType === asked),
        'price',
        asked,
      )
  }

  /** The foyer kiosk's basket is not counted, so that users on the network cannot stop that kiosk from selling. */
  function requireShare(visit: Visit, wanted: readonly PlaceSelection[]) {
    const { sharePercent, placesAtMost } = rules()
    const others = [...visits].flatMap(other =>
      other !== visit && other.origin.at === 'network' ? (other.state.basket?.wanted ?? []) : [],
    )
    for (const { eventId } of wanted) {
      const capacity = capacityOf(replica.state.inventories.get(eventId))
      const limit = Math.max(placesAtMost, Math.floor((capacity * sharePercent) / 100))
      if (countOf([...others, ...wanted], eventId) + reservations.placesAt(eventId) > limit)
        throw new Refusal('TOO_MANY_PLACES', { of: 'event', limit })
    }
  }

  return {
    toHold(visit: Visit, wanted: readonly PlaceSelection[]): void {
      for (const want of wanted) requireOffered(want)
      const limit = rules().placesAtMost
      if (countOf(wanted) > limit) throw new Refusal('TOO_MANY_PLACES', { of: 'basket', limit })
      if (visit.origin.at === 'network') requireShare(visit, wanted)
    },
    toReserve(visit: Visit, wanted: readonly PlaceSelection[]): void {
      const limit = rules().reservedAtMost
      const reserved = reservations.placesOf(visit.names)
      if (reserved + countOf(wanted) > limit)
        throw new Refusal('TOO_MANY_PLACES', { of: 'guest', limit, reserved })
      requireShare(visit, wanted)
    },
  }
}
