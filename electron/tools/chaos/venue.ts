import type { Voucher } from '#shared/codes/discount'
import { usualRules } from '#shared/drawers/shift'
import type { TicketType } from '#shared/events/event'
import { slugOf } from '#shared/events/event-details'
import { seatCountOf } from '#shared/halls/plan'
import type { Section } from '#shared/halls/venue'
import type { Package } from '#shared/seasons/package'
import type { Connection, Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace, planKey, releaseFormatVersion } from '../../data/keyspace'

const weekMs = 7 * 86_400_000
const seatsPerRow = 40
const venueId = 'house'
const sectionId = 'hall'

const season = {
  packageId: 'season',
  name: 'Season',
  currency: 'EUR',
  eventIds: ['gala', 'matinee', 'preview', 'reading'],
  prices: [{ zone: 'floor', priceType: 'adult', priceName: 'Adult', priceMinor: 25_01 }],
  isOnSale: true,
} satisfies Package

/** The chaos test's venue has standing places, and seats sold under two ticket types. All tills compete for the front seats. */
export const venue = {
  eventId: 'gala',
  hall: { areaId: 'hall', ticketTypes: ['hall', 'club'] },
  floor: { areaId: 'floor', ticketType: 'floor' },
  /** The gala moves between these layouts. `pit` removes the first `pitSeats` seats and assigns a door to the next two. */
  layouts: ['usual', 'pit'],
  pitSeats: 6,
  /** A second performance, so that a basket can contain tickets for two events. */
  second: { eventId: 'matinee', floor: { areaId: 'floor', ticketType: 'floor' } },
  /** A small event that gets cancelled. */
  calledOff: { eventId: 'reading', floor: { areaId: 'floor', ticketType: 'floor' } },
  /** Another date of the matinee's production. This one gets postponed. */
  postponed: { eventId: 'preview' },
  /** Available on both dates. The ticket is free, so a second rebooking cannot fail merely because the balance is used up. */
  freeTicketType: 'guest',
  /** An event small enough to need a waiting list. */
  soldOut: { eventId: 'cabaret', floor: { areaId: 'floor', ticketType: 'floor' } },
  /** The first voucher has three uses and the second is unlimited. A refund restores one use. */
  vouchers: ['LAST-THREE', 'TENTH'],
  /** Vouchers with other kinds of discount, which are used on top of those. */
  moreVouchers: ['SET-PRICE', 'TOO-MUCH', 'GALA-ONLY'],
  gifts: ['GIFT-1', 'GIFT-2'],
  /** A package of standing tickets for any two of these performances. Its price does not divide evenly. */
  season: { ...season, choose: 2 },
  nextSeason: { ...season, packageId: 'next', eventIds: season.eventIds.slice(0, 2), follows: 'season' },
  articles: [
    { articleId: 'programme', name: 'Programme', priceMinor: 4_00, currency: 'EUR' },
    {
      articleId: 'wine',
      name: 'Wine',
      priceMinor: 3_33,
      currency: 'EUR',
      tax: { name: 'VAT', basisPoints: 1_900 },
    },
  ],
} as const

const giftMinor = 200_00

/** Price edits switch between these values. */
export const pricesMinor = [15_00, 16_00, 20_00, 40_00] as const

/** Puts the venue's events on sale, with capacity for about `orders` orders, at format version `level`. */
export async function openVenue(
  connection: Connection,
  orders: number,
  formatVersion = releaseFormatVersion,
  nowMs = Date.now(),
): Promise<void> {
  const seats = Math.min(4_000, Math.max(400, 2 * orders))
  const standing = Math.max(3_000, 5 * orders)
  const rows = Array.from({ length: Math.ceil(seats / seatsPerRow) }, (_, row) => ({
    label: `R${row + 1}`,
    seats: Array.from({ length: seatsPerRow }, (_, n) => ({
      slot: row * seatsPerRow + n,
      label: String(n + 1),
      x: n,
      y: row,
      zone: 'A',
      kind: 'seat' as const,
    })),
  }))
  const capacity = rows.length * seatsPerRow
  const { eventId, hall, floor, second, calledOff, postponed } = venue
  const [hallType, clubType] = hall.ticketTypes
  const nights = [
    { id: eventId, places: standing },
    { id: second.eventId, places: standing },
    { id: postponed.eventId, places: standing },
    { id: calledOff.eventId, places: Math.max(30, Math.floor(orders / 5)) },
    { id: venue.soldOut.eventId, places: 3 },
  ]
  const [lastThree, tenth] = venue.vouchers
  const [setPrice, tooMuch, galaOnly] = venue.moreVouchers
  const start = new Date(nowMs + weekMs).toISOString()
  const { config } = keyspace
  const floors = nights.flatMap(({ id, places }) => [
    put(
      keyspace.area.key(id, floor.areaId),
      keyspace.area.encode({
        kind: 'general-admission',
        eventId: id,
        areaId: floor.areaId,
        name: 'Floor',
        capacity: places,
      }),
    ),
    ticketType(id, floor.ticketType, { by: 'area', areaId: floor.areaId }, pricesMinor[0]),
  ])
  await connection.txn({
    compare: [],
    success: [
      put(
        keyspace.venue.key(venueId),
        keyspace.venue.encode({
          venueId,
          name: 'The House',
          city: 'Lisbon',
          timeZone: 'Europe/Lisbon',
          capacity: capacity + standing,
        }),
      ),
      ...layouts({ venueId, sectionId, version: 1, name: 'Hall', rows }),
      event(eventId, 'A Gala', start),
      event(second.eventId, 'A Matinee', start),
      event(postponed.eventId, 'A Matinee', start),
      event(calledOff.eventId, 'A Reading', start),
      event(venue.soldOut.eventId, 'A Cabaret', start),
      voucher(lastThree, { maxUses: 3, discount: { kind: 'amount', amountMinor: 5_00 } }),
      voucher(tenth, { discount: { kind: 'percentage', basisPoints: 1_000 } }),
      voucher(setPrice, { discount: { kind: 'set-price', priceMinor: 10_00 } }),
      voucher(tooMuch, { discount: { kind: 'amount', amountMinor: 70_00 } }),
      voucher(galaOnly, { discount: { kind: 'percentage', basisPoints: 3_333 }, eventIds: [eventId] }),
      ...venue.gifts.map(gift),
      put(config.level.key(), config.level.encode({ level: formatVersion })),
      put(config.articles.key(), config.articles.encode({ articles: [...venue.articles] })),
      ...[venue.season, venue.nextSeason].map(one =>
        put(keyspace.package.key(one.packageId), keyspace.package.encode(one)),
      ),
      put(
        keyspace.area.key(eventId, hall.areaId),
        keyspace.area.encode({
          kind: 'seated',
          eventId,
          areaId: hall.areaId,
          name: 'Hall',
          venueId,
          sectionId,
          sectionVersion: 1,
          capacity,
        }),
      ),
      ticketType(eventId, hallType, { by: 'zones', zones: ['A'] }, pricesMinor[3]),
      ticketType(eventId, clubType, { by: 'zones', zones: ['A'] }, pricesMinor[2]),
      ...floors,
      ...[second, postponed].map(night =>
        ticketType(night.eventId, venue.freeTicketType, { by: 'area', areaId: floor.areaId }, 0),
      ),
    ],
  })
}

/** Enables the rule "no cash without a shift". */
export async function requireShifts(connection: Connection): Promise<void> {
  const { drawers } = keyspace.config
  await connection.txn({
    compare: [],
    success: [put(drawers.key(), drawers.encode({ ...usualRules, isRequired: true }))],
  })
}

export const planOf = (layoutId: string) => ({ hallId: 'main', layoutId, version: 1 })

/** Writes the section and published plan of each layout. The gala starts without a plan, like events from older releases. */
function layouts(usual: Section): Op[] {
  const { pitSeats, hall } = venue
  const rows = usual.rows.map(row => ({
    ...row,
    seats: row.seats
      .filter(({ slot }) => slot >= pitSeats)
      .map(seat => (seat.slot < pitSeats + 2 ? { ...seat, door: '2' } : seat)),
  }))
  const sections = { usual, pit: { ...usual, sectionId: 'hall.pit', areaId: hall.areaId, rows } }
  return venue.layouts.flatMap(layoutId => {
    const section = sections[layoutId]
    const seats = seatCountOf(section)
    const plan = keyspace.plan.encode({
      ...planOf(layoutId),
      state: 'published',
      savedAt: new Date().toISOString(),
      savedBy: 'manager',
      textId: layoutId,
      pieces: 1,
      places: seats,
      sections: [{ areaId: hall.areaId, sectionId: section.sectionId, name: section.name, seats }],
      standing: [],
      zones: [{ zoneId: 'A', name: 'A' }],
      fixtures: [],
    })
    return [
      put(keyspace.section.key(venueId, section.sectionId), keyspace.section.encode(section)),
      put(planKey(planOf(layoutId)), plan),
    ]
  })
}

function voucher(code: string, what: Partial<Voucher> & Pick<Voucher, 'discount'>): Op {
  return put(keyspace.voucher.key(code), keyspace.voucher.encode({ name: code, uses: 0, ...what }))
}

function gift(code: string): Op {
  const value = { balanceMinor: giftMinor, issuedMinor: giftMinor, currency: 'EUR' }
  return put(keyspace.gift.key(code), keyspace.gift.encode(value))
}

function event(eventId: string, name: string, start: string): Op {
  return put(
    keyspace.event.key(eventId),
    keyspace.event.encode({
      eventId,
      name,
      productionId: slugOf(name),
      slug: eventId,
      description: '',
      location: 'House',
      type: 'Concert',
      venueId,
      start,
      status: 'on-sale',
      currency: 'EUR',
    }),
  )
}

function ticketType(eventId: string, type: string, sells: TicketType['sells'], priceMinor: number): Op {
  return put(
    keyspace.ticketType.key(eventId, type),
    keyspace.ticketType.encode({
      eventId,
      type,
      name: type,
      rank: 1,
      sells,
      state: 'on-sale',
      limits: {},
      prices: [{ priceType: 'adult', name: 'Adult', priceMinor }],
    }),
  )
}
