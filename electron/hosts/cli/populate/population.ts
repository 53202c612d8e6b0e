import { faker } from '@faker-js/faker/locale/en'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { type Random, seededRandom } from '../../../services/demo/venue/random'
import { openBooks, saleEntries } from '../../../services/orders/past-sales'
import { drawEvent, type EventOnSale, eventEntries } from './events'
import { followerEntries } from './followers'
import { createPeople } from './people'
import { chooseEvent, drawPurchase } from './purchases'
import type { PopulateSettings } from './settings'
import { createVenues, type PopulatedVenue, venueEntries } from './venues'

/** How many events are on sale at the same time. Only these are kept in memory. */
const eventsAtOnce = 100

/** A population as a stream of keys. */
export interface Population {
  readonly venues: readonly PopulatedVenue[]
  /** The total number of users, events and purchases to generate; `drawn` counts those generated so far. */
  readonly total: number
  readonly drawn: number
  /** The number of purchases that failed because everything was sold out. */
  readonly turnedAway: number
  /** Yields each key once. The same settings and hash give the same entries in the same order. Call this method only once. */
  entries(): Generator<BulkEntry>
}

/**
 * Streams the tills first, because they identify the population, and then the users. Events follow in groups, each with
 * its purchases and followers. Each group's purchases fall in its own part of the period between `from` and `to`, so
 * orders are numbered chronologically. The tills' sequences come last.
 */
export function createPopulation(settings: PopulateSettings, passwordHash: string): Population {
  const { seed, users, events, purchases } = settings
  // The whole process shares one faker, so always generate values immediately after seeding it.
  faker.seed(seed)
  const venues = createVenues(settings, faker)
  const people = createPeople(settings, faker, passwordHash)
  const tills = people.tills.map(till => ({ till, books: openBooks(till.terminalId) }))
  const groups = Math.ceil(events / eventsAtOnce)
  const count = { drawn: 0, turnedAway: 0 }

  const drawGroup = (share: Share, random: Random): EventOnSale[] => {
    faker.seed(random.below(2 ** 31))
    const [first, last] = share.range(events)
    const sales = share.span(Date.parse(settings.from), Date.parse(settings.to))
    return Array.from({ length: last - first }, () => {
      count.drawn++
      return drawEvent({ settings, faker, random }, venues, sales)
    })
  }

  function* purchaseEntries(
    open: readonly EventOnSale[],
    share: Share,
    random: Random,
  ): Generator<BulkEntry> {
    const { fromMs, untilMs } = share.span(Date.parse(settings.from), Date.parse(settings.to))
    const [first, last] = share.range(purchases)
    for (let index = first; index < last; index++) {
      count.drawn++
      const event = chooseEvent(open, random)
      if (!event) {
        count.turnedAway++
        continue
      }
      const { till, books } = random.pick(tills)
      const buyer = users > 0 ? people.username(random.below(users)) : undefined
      const passed = (index - first + random.next()) / (last - first)
      const atMs = Math.floor(fromMs + passed * (untilMs - fromMs))
      yield* saleEntries(books, drawPurchase(event, { till, buyer, atMs }, random))
    }
  }

  return {
    venues,
    total: users + events + purchases,
    get drawn() {
      return count.drawn
    },
    get turnedAway() {
      return count.turnedAway
    },
    *entries() {
      yield* people.staff()
      yield* venueEntries(venues)
      for (const entry of people.users()) {
        count.drawn++
        yield entry
      }
      for (let group = 0; group < groups; group++) {
        const share = shareOf(group, groups)
        const random = seededRandom(seed, 'group', group)
        const open = drawGroup(share, random)
        for (const event of open) yield* eventEntries(event)
        yield* purchaseEntries(open, share, random)
        yield* followerEntries(open, share.range(users), { settings, people, random })
      }
      for (const { books } of tills) yield books.sequences()
    },
  }
}

/** One of several equal parts of a count or a time span. */
interface Share {
  /** This part of the numbers 0 to `total` − 1, as the half-open range [start, end). */
  range(total: number): [number, number]
  /** This part of the period between `from` and `until` (epoch milliseconds). */
  span(from: number, until: number): { fromMs: number; untilMs: number }
}

/** Part `index` of `count`. The parts cover the whole with no gaps or overlaps. */
function shareOf(index: number, count: number): Share {
  const edge = (total: number, part: number) => Math.floor((total * part) / count)
  return {
    range: total => [edge(total, index), edge(total, index + 1)],
    span: (from, until) => ({
      fromMs: from + edge(until - from, index),
      untilMs: from + edge(until - from, index + 1),
    }),
  }
}
