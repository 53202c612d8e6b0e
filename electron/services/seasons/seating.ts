import { Refusal } from '#shared/contract/refusals'
import { isSameName } from '#shared/events/venue-lists'
import { type SeasonRequest, seatStates } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import { bestGroups } from '#shared/selling/best-available'
import type { NightSeat, SeasonNight } from './nights'

/* Chooses the seats for a package. The choice is only a proposal until the hold's transaction commits. */

type SeasonNights = readonly [SeasonNight, ...SeasonNight[]]

/** At equal distance, prefer a seat in the same row. */
const rowWeight = 1.5

export const priceIn = ({ prices }: Package, zone: string | undefined, priceType?: string) =>
  prices.find(
    price => isSameName(price.zone, zone ?? '') && price.priceType === (priceType ?? price.priceType),
  )

const isFreeOn = (night: SeasonNight, { name }: NightSeat) => {
  const seat = night.seat(name)
  return seat !== undefined && night.isFree(seat)
}

export const freeNights = (nights: SeasonNights, seat: NightSeat): number =>
  nights.filter(night => isFreeOn(night, seat)).length

/** A seat must be available on at least this many dates to be a subscriber's own seat. */
export const fewestNights = (nights: SeasonNights): number => Math.ceil(nights.length / 2)

/** Maps each area of the first date to one `seatStates` value per slot. */
export function mapOf(pack: Package, nights: SeasonNights): Record<string, string> {
  const [first] = nights
  const areas = new Map(
    first.parts.map(({ areaId, area }) => [areaId, Array<string>(area.capacity).fill(seatStates.none)]),
  )
  for (const seat of first.seats()) {
    const free = priceIn(pack, first.typeOf(seat)?.name) ? freeNights(nights, seat) : 0
    const states = areas.get(seat.areaId)
    if (states && free >= fewestNights(nights))
      states[seat.slot] = free === nights.length ? seatStates.all : seatStates.most
  }
  return Object.fromEntries([...areas].map(([areaId, states]) => [areaId, states.join('')]))
}

/** Every run of `count` adjacent seats in a row. */
const runsIn = (row: readonly NightSeat[], count: number) =>
  row.slice(count - 1).map((_, n) => row.slice(n, n + count))

/** The zones of these seats, grouped by price, most expensive first. */
function zonesByPrice(seats: readonly NightSeat[], priceOf: (seat: NightSeat) => number): string[][] {
  const prices = [...new Map(seats.map(seat => [seat.zoneId, seat]))].map(([zoneId, seat]) => ({
    zoneId,
    minor: priceOf(seat),
  }))
  return [...new Set(prices.map(price => price.minor))]
    .sort((a, b) => b - a)
    .map(minor => prices.flatMap(price => (price.minor === minor ? price.zoneId : [])))
}

/**
 * Chooses the party's own seats on the first date's plan, around the clicked seat if there is one. Otherwise, picks the
 * best seats that are available on the most dates, in the most expensive zone that has enough side by side.
 * @throws Refusal `SEASON_REFUSED`
 */
export function ownSeats(
  pack: Package,
  nights: SeasonNights,
  { priceTypes, zone, at }: SeasonRequest,
): NightSeat[] {
  const [first] = nights
  const seats = first.seats()
  const count = priceTypes.length
  const isPriced = (seat: NightSeat) =>
    priceTypes.every(priceType => priceIn(pack, first.typeOf(seat)?.name, priceType))
  const clicked = at?.name
    ? first.seat(at.name)
    : seats.find(({ areaId, slot }) => areaId === at?.areaId && slot === at.slot)
  if (at && !clicked) throw new Refusal('SEASON_REFUSED', { reason: 'no-seats' })
  if (clicked) {
    if (!isPriced(clicked)) throw noPrice(first.typeOf(clicked)?.name ?? clicked.areaName)
    const scoreOf = (run: NightSeat[]) =>
      Math.min(...run.map(seat => (isPriced(seat) ? freeNights(nights, seat) : 0)))
    const specialIn = (run: NightSeat[]) =>
      run.filter(({ kind }) => kind !== 'seat' && (kind === 'restricted-view' || clicked.kind === 'seat'))
        .length
    const [run] = runsIn(clicked.row, count)
      .filter(run => run.includes(clicked))
      .reverse()
      .sort((a, b) => scoreOf(b) - scoreOf(a) || specialIn(a) - specialIn(b))
    if (run && scoreOf(run) >= fewestNights(nights)) return run
    throw new Refusal('SEASON_REFUSED', { reason: 'no-seats' })
  }
  const offered = seats.filter(
    seat =>
      isPriced(seat) && isSameName(first.typeOf(seat)?.name ?? '', zone ?? first.typeOf(seat)?.name ?? ''),
  )
  if (offered.length === 0) throw noPrice(zone ?? first.event.name)
  const byPlace = new Map(
    offered.map(seat => [`${seat.areaId} ${seat.slot}`, { seat, free: freeNights(nights, seat) }]),
  )
  const zones = zonesByPrice(
    offered,
    seat => priceIn(pack, first.typeOf(seat)?.name, priceTypes[0])?.priceMinor ?? 0,
  )
  for (let least = nights.length; least >= fewestNights(nights); least--) {
    const parts = first.parts.map(part => ({
      ...part,
      isFree: (slot: number) => (byPlace.get(`${part.areaId} ${slot}`)?.free ?? 0) >= least,
    }))
    const bestIn = (those: string[]) => bestGroups(parts, { count, zones: those, most: 1 })[0]
    const group = zones.map(bestIn).find(group => group?.pieces === 1) ?? bestIn(zones.flat())
    if (group)
      return group.seats.flatMap(({ areaId, seat }) => byPlace.get(`${areaId} ${seat.slot}`)?.seat ?? [])
  }
  throw new Refusal('SEASON_REFUSED', { reason: 'no-seats' })
}

export const noPrice = (name: string) => new Refusal('SEASON_REFUSED', { reason: 'no-price', name })

/**
 * Chooses a party's seats on one date. An unavailable seat is replaced by the nearest seat of the same kind, preferably
 * in the same zone. People in the same row stay together if possible.
 * @param zoneOf returns the zone of one of the party's own seats
 * @param spared the names of seats that others are entitled to
 * @throws Refusal `SEASON_REFUSED` if the date is sold out
 */
export function seatsOn(
  night: SeasonNight,
  usualSeats: readonly NightSeat[],
  zoneOf: (own: NightSeat) => string,
  spared: ReadonlySet<string> = new Set(),
): NightSeat[] {
  const same = usualSeats.map(seat => (isFreeOn(night, seat) ? night.seat(seat.name) : undefined))
  if (same.every(seat => seat !== undefined)) return same
  const isOpen = (seat: NightSeat) => night.isFree(seat) && (!spared.has(seat.name) || same.includes(seat))
  const free = night.seats().filter(isOpen)
  const fits = (seat: NightSeat, old: NightSeat | undefined) =>
    (seat.kind === 'wheelchair') === (old?.kind === 'wheelchair') &&
    (seat.kind !== 'companion' || old?.kind === 'companion')
  const costOf = (seat: NightSeat, old = seat) =>
    Math.hypot(seat.x - old.x, rowWeight * (seat.y - old.y)) +
    (isSameName(night.typeOf(seat)?.name ?? '', zoneOf(old)) ? 0 : 1e6)
  const nearest = (runs: NightSeat[][], olds: readonly NightSeat[]) =>
    runs
      .filter(run => run.every((seat, n) => isOpen(seat) && fits(seat, olds[n])))
      .map(run => ({ run, cost: run.reduce((all, seat, n) => all + costOf(seat, olds[n]), 0) }))
      .sort((a, b) => a.cost - b.cost)[0]?.run
  const rows = [...new Set(free.map(({ row }) => row))]
  const seats = [...same]
  for (const row of new Set(usualSeats.map(seat => seat.row))) {
    const party = usualSeats.filter(seat => seat.row === row)
    if (party.every(seat => seats[usualSeats.indexOf(seat)])) continue
    const ofOthers = seats.filter((_, n) => usualSeats[n]?.row !== row)
    const runs = rows
      .flatMap(one => runsIn(one, party.length))
      .filter(run => !run.some(seat => ofOthers.includes(seat)))
    const together = nearest(runs, party) ?? []
    for (const [n, seat] of party.entries())
      seats[usualSeats.indexOf(seat)] = together[n] ?? seats[usualSeats.indexOf(seat)]
  }
  return usualSeats.map((old, n) => {
    seats[n] ??= nearest(
      free.filter(seat => !seats.includes(seat)).map(seat => [seat]),
      [old],
    )?.[0]
    const { name, start } = night.event
    if (!seats[n]) throw new Refusal('SEASON_REFUSED', { reason: 'sold-out', name, start })
    return seats[n]
  })
}
