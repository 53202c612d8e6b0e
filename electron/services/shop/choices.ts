import { Refusal } from '#shared/contract/refusals'
import { seatLabel } from '#shared/halls/place-label'
import type { Place } from '#shared/orders/order'
import type { PlaceSelection } from '#shared/selling/contract'
import { strandedSeat } from '#shared/selling/stranding'
import type { ReplicaState } from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { seatedParts } from '../selling'
import type { Catalogue } from './catalogue'

/* The checks of what a visitor wants for one performance. */

type Offer = ReturnType<Catalogue['offerOf']>

function typeOf({ types }: Offer, { ticketType }: PlaceSelection) {
  const offered = types.find(one => one.type.type === ticketType)
  return found(offered, 'ticket type', ticketType)
}

/**
 * A companion seat is sold only with its own wheelchair space, and each space earns one companion price. Both must be
 * named, because the best available seats might not include a companion seat.
 * @throws Refusal `NOT_FOUND`, `NOT_ON_SALE`, `WHEELCHAIR_SPACE_NEEDED`
 */
export function requireOffered(offer: Offer, wanted: readonly PlaceSelection[]): void {
  const { event, inventory } = offer
  const named = wanted.flatMap(want => {
    if (want.pick !== 'slot') return []
    const rows = inventory?.areas.get(want.areaId)?.section?.rows ?? []
    return rows.flatMap(({ label, seats }) =>
      seats.filter(seat => seat.slot === want.slot).map(seat => ({ want, row: label, seat })),
    )
  })
  const accompanied = new Set<unknown>()
  for (const want of wanted) {
    const { type, whyNot, companion } = typeOf(offer, want)
    if (whyNot) throw new Refusal('NOT_ON_SALE', { name: event.name, start: event.start, reason: whyNot })
    const own = named.find(one => one.want === want)
    if (own?.seat.kind === 'companion') {
      const space = named.find(
        one => one.want.areaId === own.want.areaId && one.seat.slot === own.seat.companionOf,
      )
      if (!space)
        throw new Refusal('WHEELCHAIR_SPACE_NEEDED', { placeLabel: seatLabel(own.row, own.seat.label) })
      if (want.priceType === companion?.priceType && !accompanied.has(space)) {
        accompanied.add(space)
        continue
      }
    }
    for (const asked of (want.pick === 'best' && want.priceTypes) || [want.priceType ?? ''])
      if (!type.prices.some(({ priceType }) => priceType === asked))
        throw new Refusal('NOT_FOUND', { what: 'price', id: asked })
  }
}

/**
 * Only named seats are judged, so the best available seats are never refused.
 * @param basket the visitor's seats so far
 * @throws Refusal `SEAT_STRANDED`
 */
export function requireNoneStranded(
  state: ReplicaState,
  offer: Offer,
  wanted: readonly PlaceSelection[],
  basket: readonly Place[],
): void {
  const { event, inventory } = offer
  const zonesOf = (want: PlaceSelection) => {
    const { sells } = typeOf(offer, want).type
    return sells.by === 'zones' ? sells.zones : []
  }
  const chosen = wanted.flatMap(want => (want.pick === 'slot' && zonesOf(want).length > 0 ? want : []))
  if (!inventory || chosen.length === 0) return
  const held = basket.filter(({ eventId }) => eventId === event.eventId)
  const parts = seatedParts(state, inventory, { eventId: event.eventId }, { taken: [], own: held })
  // That a seat has gone is the more useful news, and the hold will report it.
  if (!chosen.every(({ areaId, slot }) => parts.find(part => part.areaId === areaId)?.isFree(slot))) return
  const stranded = strandedSeat(parts, { chosen, held, zones: chosen.flatMap(zonesOf) })
  if (!stranded) return
  const { areaId, row, seat } = stranded
  throw new Refusal('SEAT_STRANDED', { areaId, slot: seat.slot, placeLabel: seatLabel(row, seat.label) })
}
