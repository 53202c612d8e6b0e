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

/** The conditions of a price. A ticket keeps those that applied when it was held. */
export const termsOf = ({
  party,
  priceMinor,
  fromCount,
}: Pick<Price, 'party' | 'priceMinor' | 'fromCount'>) => ({
  ...(party && { party, partyMinor: priceMinor }),
  ...(fromCount && { fromCount }),
})

/** The same place at another listed price. Its old terms, discount and override go. */
export function atPrice(line: TicketLine, price: Price): TicketLine {
  const { party, partyMinor, fromCount, season, repriced, offMinor, isComp, ...place } = line
  const { priceType, name: priceName, priceMinor } = price
  return { ...place, priceType, priceName, priceMinor, ...termsOf(price) }
}

/** Whether one person alone can buy a ticket at this price. */
export const isForOne = ({ party, fromCount }: Price): boolean => !party && !fromCount

/** Whether one person alone can buy a ticket at this price, and pays for it. */
export const isPaidByOne = (price: Price): boolean => price.priceMinor > 0 && isForOne(price)

/** Tickets with the same name form parties, in their order. */
const partyName = (ticket: PricedTicket) =>
  [ticket.eventId, ticket.ticketType, ticket.priceType, ticket.party, ticket.partyMinor].join(' ')

/** Tickets with the same name count together towards `fromCount`, whatever their zones. */
const countName = ({ eventId, priceType }: PricedTicket) => `${eventId} ${priceType}`

/**
 * Gives each ticket of a party its share of the sum, so that a whole party adds up to it exactly. The first tickets
 * bear what does not divide. A ticket whose price was overridden keeps that price.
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
 * In an exchange, a member of a party who only changes seats keeps their share of the sum. A ticket that was given
 * away stays free in its performance, unless the new place is dearer. A date of a season ticket keeps its saving:
 * its share moves by the difference of the two single prices.
 */
export function withSharesOf<Line extends PricedTicket>(
  given: readonly (PricedTicket & Partial<SeatLabel>)[],
  taken: readonly Line[],
): Line[] {
  const left = [...given]
  const replaced = (fits: (old: PricedTicket) => boolean) => {
    const at = left.findIndex(fits)
    return at < 0 ? undefined : left.splice(at, 1)[0]
  }
  return taken.map((line, n) => {
    if (line.repriced || line.season) return line
    const hasOwn = (old: PricedTicket) => taken.slice(n + 1).some(later => later.priceType === old.priceType)
    const requests = [
      (old: PricedTicket) => old.priceType === line.priceType,
      (old: PricedTicket) => !hasOwn(old),
      () => true,
    ]
    // Each person keeps their own: first on the same date, and first by their price.
    const [fitting] = [(old: PricedTicket) => old.eventId === line.eventId, () => true].flatMap(isOnDate =>
      requests.flatMap(fits => left.filter(old => old.season && isOnDate(old) && fits(old))),
    )
    const subscribed = line.party ? undefined : replaced(old => old === fitting)
    if (subscribed?.season) {
      const { season, priceMinor: shareMinor } = subscribed
      const savingMinor = season.singleMinor - shareMinor + (season.unusedMinor ?? 0)
      const priceMinor = Math.max(0, line.priceMinor - savingMinor)
      const unusedMinor = Math.max(0, savingMinor - line.priceMinor) || undefined
      const extraMinor = (season.extraMinor ?? 0) + priceMinor - shareMinor || undefined
      // Another seat on the same date is the subscriber's choice. On another date, her own seat stays hers.
      const insteadOf =
        subscribed.eventId === line.eventId
          ? undefined
          : ownSeatOn({ areaName: '', placeLabel: '', ...subscribed })
      return {
        ...line,
        priceMinor,
        season: { ...season, singleMinor: line.priceMinor, unusedMinor, extraMinor, insteadOf },
      }
    }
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

/** An imported ticket has no list price, so no place of its performance is known to be dearer. */
const isOldCompFor = ({ eventId, priceMinor, oldPrice }: PricedTicket, line: PricedTicket): boolean =>
  oldPrice !== undefined && priceMinor === 0 && eventId === line.eventId

const isGiftFor = ({ eventId, priceMinor, party, repriced }: PricedTicket, line: PricedTicket): boolean =>
  eventId === line.eventId &&
  priceMinor === 0 &&
  !party &&
  line.priceMinor > 0 &&
  (repriced?.listedMinor ?? 0) >= line.priceMinor

/** The tickets that share a party's or a package's sum with `line`, which is one of `lines`. Without either, only `line`. */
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
 * The first price whose terms the tickets of an order do not meet.
 * @param before for an exchange, the order's tickets until now. A price is checked only if it gains tickets, so that
 * one member of a family can change seats
 */
export function unmetPrice(lines: readonly PricedTicket[], before: readonly PricedTicket[] = []): UnmetPrice | undefined {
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

/** How many tickets have each name. Leaves out the names of which `before` has as many. */
function gainedCounts(lines: readonly PricedTicket[], before: readonly PricedTicket[], nameOf: (line: PricedTicket) => string) {
  const countsOf = (tickets: readonly PricedTicket[]) => {
    const counts = new Map<string, number>()
    for (const name of tickets.map(nameOf)) counts.set(name, (counts.get(name) ?? 0) + 1)
    return counts
  }
  const had = countsOf(before)
  return new Map([...countsOf(lines)].filter(([name, count]) => count > (had.get(name) ?? 0)))
}

/**
 * What these tickets would cost more at single prices, as far as they are too few for their party or their group.
 * @param singleMinor what one person alone pays for such a ticket; undefined if that is not sold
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
