import { v7 } from 'uuid'
import type { TicketLine } from '#shared/orders/order'
import { shopSeller } from '#shared/shop/seller'
import { allotNumbers } from './allot'
import { allotSeats } from './allot-seats'
import type { Calendar } from './calendar'
import type { DemoParty } from './content'
import type { Demo } from './editions'
import type { Random } from './random'
import type { Show } from './shows'
import type { DemoVisit } from './trade'

/** The customers who have bought tickets for a show. */
export interface DemoAudience {
  show: Show
  visits: DemoVisit[]
  /** Creates an extra visit for a party, using places that are still free. The visit is not included in `visits`. */
  oneMore(party: readonly string[], atMs: number): DemoVisit
}

const dayMs = 86_400_000
/** The counter is busiest on the first two days of sale and in the week before the performance. */
const rush = { firstDay: 8, secondDay: 4, lastWeek: 3, otherwise: 1 }
/** The share of sales that are paid in cash, and the share that are made to a known customer. */
const cashShare = 0.3
const knownBuyerShare = 0.3

/**
 * A show's sales up to `nowMs`, in chronological order. The show's programme entry specifies how much is sold.
 * @param buyers usernames; a name listed twice buys twice as often
 */
export function audienceOf(
  show: Show,
  {
    demo,
    calendar,
    nowMs,
    buyers,
  }: { demo: Demo; calendar: Calendar; nowMs: number; buyers: readonly string[] },
  random: Random,
): DemoAudience {
  const parties = drawParties(demo, show, random)
  const drawTime = saleTimes(demo, show, calendar, nowMs, random)
  const times = parties.map(drawTime).sort((a, b) => a - b)
  const allot = show.sections.length > 0 ? allotSeats(show, random) : allotNumbers(show, random)
  const oneMore: DemoAudience['oneMore'] = (party, atMs) => {
    const places = allot(party, atMs)
    const lines = places.map(({ ticketType, ...place }, position): TicketLine => {
      const price = ticketType.prices.find(({ priceType }) => priceType === party[position])
      if (!price) throw new Error(`resources/demo: ${ticketType.name} has no price for ${party[position]}`)
      const { eventId, name: eventName, start: eventStart } = show.event
      const { type, name: ticketName } = ticketType
      const { name: priceName, priceType, priceMinor } = price
      return {
        eventId,
        ...place,
        eventName,
        eventStart,
        ticketType: type,
        ticketName,
        priceType,
        priceName,
        priceMinor,
      }
    })
    return visitAt(demo, atMs, lines, buyers, random)
  }
  return { show, visits: parties.map((party, index) => oneMore(party, times[index] as number)), oneMore }
}

/** Generates parties whose sizes add up to the number of places to be sold. */
function drawParties(demo: Demo, { production, performance, areas }: Show, random: Random): string[][] {
  const kinds: readonly DemoParty[] = demo.parties[production.parties] ?? []
  const capacity = areas.reduce((sum, area) => sum + area.capacity, 0)
  const blocked = performance.blocks.reduce((sum, { seats }) => sum + seats.length, 0)
  const target =
    'left' in performance ? capacity - blocked - performance.left : Math.round(capacity * performance.sold)
  const parties: string[][] = []
  for (let places = target; places > 0; ) {
    const party = random.weighted(kinds, kind => kind.weight).of.slice(0, places)
    parties.push(party)
    places -= party.length
  }
  return parties
}

/** Picks random times (epoch milliseconds) when the box office was open and the show was on sale, weighted for busy periods. */
function saleTimes(demo: Demo, show: Show, calendar: Calendar, nowMs: number, random: Random): () => number {
  const { announcedDaysAgo } = show.production
  const startMs = Date.parse(show.event.start)
  const openMs = demo.venue.boxOfficeOpenHours * 3_600_000
  const days: { from: number; until: number; weight: number }[] = []
  for (let day = -announcedDaysAgo; ; day++) {
    const from = calendar.boxOfficeOpens(day).epochMilliseconds
    const until = Math.min(from + openMs, nowMs, startMs)
    if (from >= until) break
    const soon = startMs - from < 7 * dayMs
    const age = day + announcedDaysAgo
    const weight =
      age === 0 ? rush.firstDay : age === 1 ? rush.secondDay : soon ? rush.lastWeek : rush.otherwise
    days.push({ from, until, weight: (weight * (until - from)) / openMs })
  }
  return () => {
    const { from, until } = random.weighted(days, day => day.weight)
    return from + random.below(until - from)
  }
}

function visitAt(
  demo: Demo,
  atMs: number,
  lines: TicketLine[],
  buyers: readonly string[],
  random: Random,
): DemoVisit {
  const till = random.weighted(demo.tills, candidate => candidate.share)
  const startedMs = atMs - 15_000 - random.below(60_000)
  return {
    orderId: v7({ msecs: startedMs, random: random.bytes(16) }),
    till,
    startedMs,
    atMs,
    buyer: random.next() < knownBuyerShare ? random.pick(buyers) : undefined,
    lines,
    discounts: [],
    pays:
      random.next() < cashShare
        ? { method: 'cash', notes: random.next() }
        : { method: 'card', cardLastFour: String(random.below(10_000)).padStart(4, '0') },
  }
}

/**
 * Attributes known customers' card sales to the online shop. Those made since `untilMs` stay at the counter, because they
 * are part of a shift.
 */
export function moveOnline(visits: readonly DemoVisit[], untilMs: number): void {
  for (const visit of visits)
    if (
      visit.atMs < untilMs &&
      visit.buyer &&
      visit.pays.method === 'card' &&
      !visit.reserves &&
      !visit.collects
    )
      visit.till = { ...visit.till, seller: shopSeller }
}
