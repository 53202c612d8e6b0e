import { Refusal, type RefusalData } from '../contract/refusals'
import type { TicketLine } from '../orders/order'
import { ownSeatOn, seasonTicketOf } from '../seasons/card'
import type { Price } from './event'

type PricedTicket = Pick<
  TicketLine,
  | 'eventId'
  | 'ticketType'
  | 'priceType'
  | 'priceName'
  | 'priceMinor'
  | 'party'
  | 'partyMinor'
  | 'fromCount'
  | 'repriced'
  | 'season'
  | 'oldPrice'
  | 'isComp'
>

type SeatLabel = Pick<TicketLine, 'areaName' | 'placeLabel'>

/** The conditions of a price. A ticket keeps the conditions that applied when it was held. */
export const termsOf = ({
  party,
  priceMinor,
  fromCount,
}: Pick<Price, 'party' | 'priceMinor' | 'fromCount'>) => ({
  ...(party && { party, partyMinor: priceMinor }),
  ...(fromCount && { fromCount }),
})

/** The same place at another list price. Clears the old terms, discount and override. */
export function atPrice(line: TicketLine, price: Price): TicketLine {
  const { party, partyMinor, fromCount, season, repriced, offMinor, isComp, ...place } = line
  const { priceType, name: priceName, priceMinor } = price
  return { ...place, priceType, priceName, priceMinor, ...termsOf(price) }
}

/** Whether this price can be bought as a single ticket. */
export const isForOne = ({ party, fromCount }: Price): boolean => !party && !fromCount

/** Whether this price can be bought as a single ticket and is not free. */
export const isPaidByOne = (price: Price): boolean => price.priceMinor > 0 && isForOne(price)

/** Tickets with the same key are grouped into parties, in order. */
const partyName = (ticket: PricedTicket) =>
  [ticket.eventId, ticket.ticketType, ticket.priceType, ticket.party, ticket.partyMinor].join(' ')

/** Tickets with the same key count together towards `fromCount`, regardless of zone. */
const countName = ({ eventId, priceType }: PricedTicket) => `${eventId} ${priceType}`

/**
 * Gives each ticket in a party its share of the total, so that a complete party adds up exactly. Any remainder goes to
 * the first tickets. Overridden prices are kept.
 */
export function withPartyShares<Line extends PricedTicket>(lines: readonly Line[]): Line[] {
  const counts = new Map<string, number>()
  return lines.map(line => {
    const { party, partyMinor } = line
    if (!party || partyMinor === undefined) return line
    const before = counts.get(partyName(line)) ?? 0
    counts.set(partyName(line), before + 1)
    const shareMinor = Math.floor(partyMinor / party) + Number(before % party < partyMinor % party)
    return line.repriced
      ? { ...line, repriced: { ...line.repriced, listedMinor: shareMinor } }
      : { ...line, priceMinor: shareMinor }
  })
}

/**
 * Carries price shares over in an exchange:
 * - A party member who only changes seats keeps their share of the total.
 * - A free ticket stays free within its performance, unless the new place is dearer.
 * - A date in a season ticket keeps its saving, so its share changes by the difference between the two single prices. It
 *   stays part of the season ticket if its price is overridden.
 */
export function withSharesOf<Line extends PricedTicket>(
  given: readonly (PricedTicket & Partial<SeatLabel>)[],
  taken: readonly Line[],
): Line[] {
  // Other tickets pass nothing on, and searching them for every new ticket would take seconds in a large group.
  const left = given.filter(old => old.season || old.party || old.priceMinor === 0)
  const replaced = (fits: (old: PricedTicket) => boolean) => {
    const at = left.findIndex(fits)
    return at < 0 ? undefined : left.splice(at, 1)[0]
  }
  return taken.map((line, n) => {
    if (line.season) return line
    const hasOwn = (old: PricedTicket) => taken.slice(n + 1).some(later => later.priceType === old.priceType)
    const requests = [
      (old: PricedTicket) => old.priceType === line.priceType,
      (old: PricedTicket) => !hasOwn(old),
      () => true,
    ]
    // Match each person to their own ticket, preferring the same date and then the same price type.
    const [fitting] = [(old: PricedTicket) => old.eventId === line.eventId, () => true].flatMap(isOnDate =>
      requests.flatMap(fits => left.filter(old => old.season && isOnDate(old) && fits(old))),
    )
    const subscribed = line.party ? undefined : replaced(old => old === fitting)
    if (subscribed?.season) {
      const { season, priceMinor: shareMinor } = subscribed
      const savingMinor = season.singleMinor - shareMinor + (season.unusedMinor ?? 0)
      const priceMinor = line.repriced ? line.priceMinor : Math.max(0, line.priceMinor - savingMinor)
      const unusedMinor = (!line.repriced && Math.max(0, savingMinor - line.priceMinor)) || undefined
      const singleMinor = line.repriced?.listedMinor ?? line.priceMinor
      const extraMinor = (season.extraMinor ?? 0) + priceMinor - shareMinor || undefined
      // Changing seats on the same date is the subscriber's choice. When they change dates, their own seat is kept for
      // them.
      const insteadOf =
        subscribed.eventId === line.eventId
          ? undefined
          : ownSeatOn({ areaName: '', placeLabel: '', ...subscribed })
      return {
        ...line,
        priceMinor,
        season: { ...season, singleMinor, unusedMinor, extraMinor, insteadOf },
      }
    }
    if (line.repriced) return line
    const member = replaced(old => Boolean(old.party) && partyName(old) === partyName(line))
    if (member) return { ...line, priceMinor: member.repriced?.listedMinor ?? member.priceMinor }
    const oldComp = !line.party && replaced(old => isOldCompFor(old, line))
    if (oldComp) {
      const { priceType, priceName, oldPrice, isComp } = oldComp
      return { ...line, priceMinor: 0, priceType, priceName, oldPrice, isComp }
    }
    const { repriced } = (!line.party && replaced(old => isGiftFor(old, line))) || {}
    return repriced
      ? { ...line, priceMinor: 0, repriced: { ...repriced, listedMinor: line.priceMinor } }
      : line
  })
}

/** An imported ticket has no list price, so no place in its performance can be treated as dearer. */
const isOldCompFor = ({ eventId, priceMinor, oldPrice }: PricedTicket, line: PricedTicket): boolean =>
  oldPrice !== undefined && priceMinor === 0 && eventId === line.eventId

const isGiftFor = ({ eventId, priceMinor, party, repriced }: PricedTicket, line: PricedTicket): boolean =>
  eventId === line.eventId &&
  priceMinor === 0 &&
  !party &&
  line.priceMinor > 0 &&
  (repriced?.listedMinor ?? 0) >= line.priceMinor

/** The tickets that share a party or package total with `line`, or just `line` if there are none. `line` must be in `lines`. */
export function partyOf<Line extends PricedTicket>(lines: readonly Line[], line: Line): Line[] {
  const { party } = line
  if (line.season) return seasonTicketOf(lines, line)
  if (!party) return [line]
  const alike = lines.filter(other => partyName(other) === partyName(line))
  const first = alike.indexOf(line) - (alike.indexOf(line) % party)
  return alike.slice(first, first + party)
}

export type UnmetPrice = RefusalData<'PRICE_NOT_MET'>

/**
 * Finds the first price whose terms are not met by the order's tickets.
 * @param before the order's tickets before an exchange. A price is checked only if it gains tickets, so that one member
 * of a family can change seats.
 */
export function unmetPrice(
  lines: readonly PricedTicket[],
  before: readonly PricedTicket[] = [],
): UnmetPrice | undefined {
  if (!lines.some(line => line.party || line.fromCount || line.season)) return undefined
  const dates = gainedCounts(lines, before, line => line.season?.holderId ?? '')
  const parties = gainedCounts(lines, before, partyName)
  const counts = gainedCounts(lines, before, countName)
  for (const line of lines) {
    const { party = 1, fromCount = 0 } = line
    const { season } = line
    const chosen = season && dates.get(season.holderId)
    if (chosen && chosen < season.dates)
      return { name: season.name, rule: 'season', needs: season.dates, has: chosen }
    const name = line.priceName
    const members = parties.get(partyName(line)) ?? 0
    if (members % party > 0) return { name, rule: 'party', needs: party, has: members }
    const has = counts.get(countName(line)) ?? fromCount
    if (has < fromCount) return { name, rule: 'from', needs: fromCount, has }
  }
  return undefined
}

/** @throws Refusal `PRICE_NOT_MET` */
export function requirePricesMet(lines: readonly PricedTicket[], before?: readonly PricedTicket[]): void {
  const unmet = unmetPrice(lines, before)
  if (unmet) throw new Refusal('PRICE_NOT_MET', unmet)
}

/** Counts the tickets for each key. Omits any key whose count has not increased since `before`. */
function gainedCounts(
  lines: readonly PricedTicket[],
  before: readonly PricedTicket[],
  nameOf: (line: PricedTicket) => string,
) {
  const countsOf = (tickets: readonly PricedTicket[]) => {
    const counts = new Map<string, number>()
    for (const name of tickets.map(nameOf)) counts.set(name, (counts.get(name) ?? 0) + 1)
    return counts
  }
  const had = countsOf(before)
  return new Map([...countsOf(lines)].filter(([name, count]) => count > (had.get(name) ?? 0)))
}

/**
 * The extra cost of charging single prices when there are too few tickets for a party or group price.
 * @param singleMinor the single price for such a ticket; undefined if there is none
 */
export function shortfallMinor(
  lines: readonly PricedTicket[],
  singleMinor: (line: PricedTicket) => number | undefined,
): number {
  const isShort = (line: PricedTicket) =>
    partyOf(lines, line).length < (line.party ?? 1) ||
    lines.filter(other => countName(other) === countName(line)).length < (line.fromCount ?? 0)
  return lines
    .filter(line => !line.repriced && (line.party || line.fromCount) && isShort(line))
    .reduce((sum, line) => sum + Math.max(0, (singleMinor(line) ?? 0) - line.priceMinor), 0)
}
