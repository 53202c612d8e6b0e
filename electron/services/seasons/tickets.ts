import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Price, TicketType } from '#shared/events/event'
import { coded } from '#shared/languages/coded'
import type { TicketLine } from '#shared/orders/order'
import { sum } from '#shared/orders/worth'
import { seatName } from '#shared/seasons/card'
import type { SeasonProposal } from '#shared/seasons/contract'
import { type Package, type PackagePrice, packageLimits } from '#shared/seasons/package'
import { sharesOf } from '#shared/seasons/shares'
import type { PlaceSelection } from '#shared/selling/contract'
import { type NightSeat, type SeasonNight, singlePrice, typeNamed } from './nights'
import { noPrice, priceIn, seatsOn } from './seating'

/** One person's season ticket, before it is held. A standing place has no seat. */
export interface SeasonTicket {
  price: PackagePrice
  own: NightSeat | undefined
  /** The `holderId` of last season's ticket. */
  renews?: string | undefined
  /** Whether last season's ticket was a card. */
  wasCard?: boolean | undefined
  dates: { night: SeasonNight; seat: NightSeat | undefined; type: TicketType; single: Price }[]
}

/** A person who wants the package, with either a seat on the first date's plan or a standing zone. */
export type SeasonAttendee = { priceType: string; renews?: string | undefined; wasCard?: boolean } & (
  | { own: NightSeat }
  | { own?: undefined; zone: string }
)

/** The season tickets of a party. @throws Refusal `SEASON_REFUSED`, `LIMIT_EXCEEDED` */
export function ticketsFor(
  pack: Package,
  nights: readonly [SeasonNight, ...SeasonNight[]],
  people: readonly SeasonAttendee[],
  spared?: ReadonlySet<string>,
): SeasonTicket[] {
  if (people.length * nights.length > packageLimits.places)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneStep(), limit: packageLimits.places })
  const zoneOf = (seat: NightSeat) => nights[0].typeOf(seat)?.name ?? seat.areaName
  const owns = people.flatMap(({ own }) => own ?? [])
  const seats = nights.map(night => seatsOn(night, owns, zoneOf, spared))
  return people.map(person => {
    const zone = person.own ? zoneOf(person.own) : person.zone
    const price = priceIn(pack, zone, person.priceType)
    if (!price) throw noPrice(zone)
    const dates = nights.map((night, n) => {
      const seat = person.own && seats[n]?.[owns.indexOf(person.own)]
      const type = seat ? night.typeOf(seat) : typeNamed(night, zone)
      const single = type && singlePrice(type, person.priceType)
      if (!type || !single) throw noPrice(`${night.event.name}, ${zone}`)
      return { night, seat, type, single }
    })
    return { price, own: person.own, renews: person.renews, wasCard: person.wasCard, dates }
  })
}

export const oddNightsOf = ({ own, dates }: SeasonTicket) =>
  dates.filter(({ seat }) => seat?.name !== own?.name)

export function proposalOf(tickets: readonly SeasonTicket[]): SeasonProposal {
  const shown = (zone: string, seat: NightSeat | undefined) => {
    const { areaId = '', slot, areaName = zone, placeLabel = zone, kind } = seat ?? {}
    return { areaId, ...(slot !== undefined && { slot }), areaName, placeLabel, ...(kind && { kind }) }
  }
  return {
    people: tickets.map(ticket => {
      const { priceName, zone, priceMinor } = ticket.price
      const oddNights = oddNightsOf(ticket).map(({ night, seat }) => ({
        ...shown(zone, seat),
        eventId: night.event.eventId,
      }))
      const singlesMinor = sum(ticket.dates.map(({ single }) => single.priceMinor))
      return { priceName, zone, priceMinor, singlesMinor, seat: shown(zone, ticket.own), oddNights }
    }),
  }
}

/** The input for holding these tickets: their places, and the rule that splits each price across its dates. */
export function asHold(
  { packageId, name }: Package,
  tickets: readonly SeasonTicket[],
  marks: { card?: number; isRenewal?: true },
) {
  // An order lists its tickets date by date.
  const byDate = <Item>(rows: readonly (readonly Item[])[]) =>
    (rows[0] ?? []).flatMap((_, at) => rows.flatMap(row => row[at] ?? []))
  const wanted = byDate(tickets.map(({ dates }) => dates)).map(
    ({ night: { event }, seat, type, single }): PlaceSelection => {
      const kind = { eventId: event.eventId, ticketType: type.type, priceType: single.priceType }
      return seat
        ? { pick: 'slot', ...kind, areaId: seat.areaId, slot: seat.slot }
        : { pick: 'any', ...kind, count: 1 }
    },
  )
  const holders = tickets.map(ticket => ({ ...ticket, holderId: newId() }))
  const asPackage = (lines: readonly TicketLine[]) =>
    byDate(
      holders.map(
        ({ price: { zone, priceType, priceName, priceMinor }, holderId, renews, wasCard, own: seat }, n) => {
          const own = lines.filter((_, at) => at % holders.length === n)
          const shares = sharesOf(
            priceMinor,
            own.map(line => line.priceMinor),
          )
          const season = {
            packageId,
            name,
            holderId,
            priceType,
            priceName,
            zone,
            dates: own.length,
            renews,
            ...(wasCard && { card: 1 }),
            ...marks,
          }
          const insteadOf = seat && { areaName: seat.areaName, placeLabel: seat.placeLabel }
          return own.map(({ party: _, partyMinor: __, fromCount: ___, isComp: ____, ...line }, at) => ({
            ...line,
            priceMinor: shares[at] ?? 0,
            season: {
              ...season,
              singleMinor: line.priceMinor,
              ...(seat?.name !== seatName(line) && { insteadOf }),
            },
          }))
        },
      ),
    )
  return { wanted, asPackage }
}
