import { Temporal } from 'temporal-polyfill'
import { allEnglish } from '#shared/base/venue-languages'
import type { DemoEdition } from '#shared/demo/edition'
import type { Section, Venue } from '#shared/halls/venue'
import { catalogueFor } from '#shared/languages/all'
import { startingMethod } from '#shared/orders/own-methods'
import { targetKey } from '#shared/reports/targets'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { keyspace, releaseFormatVersion, slotPart } from '../../../data/keyspace'
import { addDonations, buyersAt, customerEntry, drawCustomers, limitBookings } from './customers'
import { doorEntries } from './door'
import { type Demo, demoIn } from './editions'
import { hallEntries } from './halls'
import { mapInSlices } from './in-slices'
import { invoiceSchools } from './invoices'
import { Office, occasionAt, type ScheduledDemoAction } from './office'
import { packageEntries } from './packages'
import { audienceOf, moveOnline } from './past-sales'
import { seededRandom } from './random'
import { weekOfShifts } from './shifts'
import { instantText, programmeAt, type Show } from './shows'
import { sale } from './trade'
import { waitingList } from './waiting-list'
import { lastWeeksTrade } from './week'

/**
 * The demo venue as keys and values. Users who can sign in are omitted, because their passwords are hashed when they are
 * stored. The same `seed` (an integer) and `now` (an instant) produce the same bytes: `now` determines the dates, and
 * `seed` determines who bought what and when.
 */
export async function buildDemo(options: {
  seed: number
  now: string
  edition?: DemoEdition | undefined
}): Promise<BulkEntry[]> {
  const { seed, now, edition } = options
  const demo = demoIn(edition)

  const nowMs = Date.parse(now)
  const { calendar, sections, shows: coming, pastShows } = programmeAt(demo, Temporal.Instant.from(now))
  const shows = [...coming, ...pastShows]
  const enrolled = calendar.boxOfficeOpens(-enrolledDaysAgo)
  const enrolledAt = instantText(enrolled)
  const random = seededRandom(seed, 'house')
  const customers = drawCustomers(demo, random)
  const audiences = new Map(
    await mapInSlices(shows, show => {
      const { eventId, start } = show.event
      const daysAgo = (nowMs - Date.parse(start)) / 86_400_000
      const buyers = [
        ...buyersAt(demo, daysAgo, customers),
        ...regularsOf(demo).map(({ username }) => username),
      ]
      return [
        eventId,
        audienceOf(show, { demo, calendar, nowMs, buyers }, seededRandom(seed, eventId)),
      ] as const
    }),
  )
  const visits = () => [...audiences.values()].flatMap(audience => audience.visits)
  limitBookings(visits(), nowMs)
  addDonations(demo, visits(), customers)
  const trade = lastWeeksTrade({ demo, audiences, calendar, nowMs, random })
  invoiceSchools(demo, audiences, calendar)
  moveOnline(visits(), calendar.openedDaysAgo(demo.week.days + 1))

  const office = new Office(demo)
  const past = [
    pinsSet(demo, enrolled.epochMilliseconds),
    ...shows.flatMap(show => houseBlocks(demo, show)),
    ...visits().map(sale),
    ...trade,
    ...weekOfShifts(demo, calendar, shows, nowMs),
  ].sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0))
  await mapInSlices(past, ({ happen }) => happen(office))
  const firstCame = new Map(
    [...office.orders.values()].reverse().map(order => [order.buyer, order.startedAt]),
  )

  return [
    ...settings(demo, shows),
    { key: keyspace.venue.key(demo.venue.venueId), value: keyspace.venue.encode(venueValue(demo, sections)) },
    ...sections.map(section => ({
      key: keyspace.section.key(section.venueId, section.sectionId),
      value: keyspace.section.encode(section),
    })),
    ...hallEntries(demo, sections, enrolledAt),
    ...demo.tills.map(({ terminalId, name }) => ({
      key: keyspace.terminal.key(terminalId),
      value: keyspace.terminal.encode({
        terminalId,
        name,
        enrolledAt,
        firstLevel: releaseFormatVersion,
        folder: 'demonstration',
        v: demo.formatVersion,
      }),
    })),
    ...shows.flatMap(showEntries),
    ...(await office.entries()),
    ...doorEntries(demo, pastShows, office.orders.values()),
    ...packageEntries(demo),
    ...entries(demo, shows, enrolledAt),
    ...waitingList(customers, new Date(nowMs).toISOString()),
    ...customers.map(customer =>
      customerEntry(customer, firstCame.get(customer.username) ?? enrolledAt, random),
    ),
  ]
}

/** The demo's tills were set up before any of its performances was announced. */
const enrolledDaysAgo = 407

/** The hand-written customers visit more often than the generated ones. */
const regularsOf = (demo: Demo) =>
  [
    ...demo.users.filter(({ role }) => role === 'customer'),
    ...demo.customers,
    ...demo.people.known.filter(({ address }) => address),
  ].flatMap(person => [person, person])

/** The staff chose their PINs on the first day. */
function pinsSet(demo: Demo, atMs: number): ScheduledDemoAction {
  const occasion = occasionAt(demo.managersTill, atMs)
  return {
    at: occasion.at,
    happen(office) {
      for (const { username: by } of demo.users.filter(({ pin }) => pin))
        office.record({ ...occasion, by }, { subject: keyspace.user.key(by), action: 'pin-set', detail: {} })
    },
  }
}

function venueValue(demo: Demo, sections: readonly Section[]): Venue {
  const seats = sections.flatMap(section => section.rows).reduce((sum, row) => sum + row.seats.length, 0)
  const open = demo.rooms
    .flatMap(room => (room.areas === 'hall' ? [] : room.areas))
    .reduce((sum, area) => sum + area.capacity, 0)
  const { venueId, name, city, state, postalCode, address, timeZone, businessDayStartsAt } = demo.venue
  return {
    venueId,
    name,
    city,
    state,
    postalCode,
    address,
    timeZone,
    businessDayStartsAt,
    capacity: seats + open,
    stages: [demo.hall.stage],
  }
}

function settings(demo: Demo, shows: readonly Show[]): BulkEntry[] {
  const { venue, region, acknowledgement, translatedNames: names } = demo
  const { starts } = catalogueFor({ language: 'en', region }).paymentMethodsText
  const cheque = startingMethod('cheque', 'own:cheque', starts.cheque)
  const { config } = keyspace
  const eventTypes = [...new Set(shows.map(({ event }) => event.type))].sort()
  const locations = demo.rooms.map(({ name }) => name)
  const places = locations.map(name => ({ name, where: 'house' as const }))
  const holdTtlMs = 10 * 60_000
  const months = Object.fromEntries(
    shows.map(({ event }) => [targetKey(event.currency, event.start), 85_000_00]),
  )
  return [
    { key: config.eventTypes.key(), value: config.eventTypes.encode({ names: eventTypes }) },
    { key: config.locations.key(), value: config.locations.encode({ names: locations, places }) },
    { key: config.ticketTypes.key(), value: config.ticketTypes.encode({ types: demo.ticketColours }) },
    { key: config.priceTypes.key(), value: config.priceTypes.encode({ types: demo.priceTypes }) },
    {
      key: config.venue.key(),
      value: config.venue.encode({ venueId: venue.venueId, languages: { ...allEnglish, names } }),
    },
    { key: config.targets.key(), value: config.targets.encode({ months }) },
    ...(acknowledgement
      ? [{ key: config.acknowledgement.key(), value: config.acknowledgement.encode(acknowledgement) }]
      : []),
    ...(region ? [{ key: config.region.key(), value: config.region.encode(region) }] : []),
    { key: config.articles.key(), value: config.articles.encode({ articles: demo.articles }) },
    { key: config.paymentMethods.key(), value: config.paymentMethods.encode({ methods: [cheque] }) },
    { key: config.selling.key(), value: config.selling.encode({ holdTtlMs, ...demo.charges }) },
  ]
}

function showEntries({ event, areas, ticketTypes }: Show): BulkEntry[] {
  const { eventId } = event
  return [
    { key: keyspace.event.key(eventId), value: keyspace.event.encode(event) },
    ...areas.map(area => ({
      key: keyspace.area.key(eventId, area.areaId),
      value: keyspace.area.encode(area),
    })),
    ...ticketTypes.map(type => ({
      key: keyspace.ticketType.key(eventId, type.type),
      value: keyspace.ticketType.encode(type),
    })),
  ]
}

/** House seats, blocked by the manager as soon as the show was announced. */
function houseBlocks(demo: Demo, { event, performance, sections }: Show): ScheduledDemoAction[] {
  const occasion = occasionAt(demo.managersTill, Date.parse(event.salesFrom ?? event.start))
  return performance.blocks.map(({ section, row, seats, kind, reason }) => ({
    at: occasion.at,
    happen(office) {
      const plan = sections
        .find(({ sectionId }) => sectionId === section)
        ?.rows.find(({ label }) => label === row)
      const blocked = seats.map(number => plan?.seats[number - 1]?.slot)
      const claims = blocked.map(slot => {
        if (slot === undefined) throw new Error(`resources/demo: ${section} has no such seat in row ${row}`)
        return {
          key: keyspace.claim.key(event.eventId, section, slotPart(slot)),
          value: keyspace.claim.encode({ state: 'block', kind, reason, by: occasion.by }),
        }
      })
      const detail = { areaId: section, row, seats: [...seats], kind, reason }
      const subject = keyspace.event.key(event.eventId)
      office.write(...claims)
      office.record(occasion, { action: 'block', subject, detail })
    },
  }))
}

/** The customers' favourite performances, and the one for which they want a low-availability alert. */
function entries(demo: Demo, shows: readonly Show[], at: string): BulkEntry[] {
  return demo.wishes.flatMap(({ username, productions, notifyAt }) =>
    shows
      .filter(({ production }) => productions.includes(production.id))
      .flatMap(({ event: { eventId } }) => [
        { key: keyspace.favourite.key(username, eventId), value: keyspace.favourite.encode({ at }) },
        {
          key: keyspace.notification.key(username, eventId),
          value: keyspace.notification.encode({ limit: notifyAt, active: true }),
        },
      ]),
  )
}
