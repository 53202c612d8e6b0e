import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { amountMinor, currency } from '#shared/base/money'
import { brandingTexts } from '#shared/branding/branding'
import { article } from '#shared/codes/goods-contract'
import { profile } from '#shared/customers/profile'
import { letterWording } from '#shared/donors/contract'
import { madeKind } from '#shared/drawers/movement'
import { stage } from '#shared/halls/venue'
import { invoiceBuyer } from '#shared/orders/invoice'
import { charges } from '#shared/selling/charges'
import { pin } from '#shared/users/pin'
import { role } from '#shared/users/roles'
import americanFile from '../../../../resources/demo/american.json' with { type: 'json' }
import customersFile from '../../../../resources/demo/customers.json' with { type: 'json' }
import venueFile from '../../../../resources/demo/house.json' with { type: 'json' }
import lastSeasonFile from '../../../../resources/demo/last-season.json' with { type: 'json' }
import namesFile from '../../../../resources/demo/names.json' with { type: 'json' }
import programmeFile from '../../../../resources/demo/programme.json' with { type: 'json' }
import weekFile from '../../../../resources/demo/week.json' with { type: 'json' }

/** Local wall-clock time of the venue, `19:30`. */
const clockTime = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/)
const share = z.number().min(0).max(1)
const count = z.number().int().min(1)
const daysAgo = z.number().int().min(0).max(400)

/** Written in euros or dollars, stored in cents. */
const money = z.number().transform(major => Math.round(major * 100))
/** One price per price type, in the venue's order of price types. */
const prices = z.array(money.pipe(amountMinor))

/** One row as on an architect's drawing, with seats numbered from 1 starting at the left of the plan. */
const rowPlan = z.strictObject({
  row: z.string(),
  seats: count,
  zone: id,
  wheelchairs: z.array(z.strictObject({ seat: count, companion: count })).default([]),
  restrictedView: z.array(count).default([]),
})

/**
 * Rows are arcs around a single point in front of the stage. `anchor` gives the edge on which the section's rows are
 * aligned, and the angle of that edge as seen from the point. An angle of 0 is straight back, and negative angles are
 * towards the left of the plan.
 */
const sectionPlan = z.strictObject({
  sectionId: id,
  name: z.string(),
  anchor: z.strictObject({ edge: z.enum(['left', 'middle', 'right']), degrees: z.number() }),
  radius: z.strictObject({ first: z.number(), step: z.number() }),
  rows: z.array(rowPlan).min(1),
})
export type SectionPlan = z.infer<typeof sectionPlan>

const scaleTicket = z.strictObject({
  type: id,
  name: z.string(),
  note: z.string(),
  zones: z.array(id),
  prices,
})
const openArea = z.strictObject({ areaId: id, name: z.string(), capacity: count })

const party = z.strictObject({ weight: count, of: z.array(id).min(1) })
/** A group of customers who buy together, listed by price type. */
export type DemoParty = z.infer<typeof party>

const venue = z.strictObject({
  venue: z.strictObject({
    venueId: id,
    name: z.string(),
    city: z.string(),
    state: z.string().optional(),
    postalCode: z.string().optional(),
    address: z.string(),
    timeZone: z.string(),
    businessDayStartsAt: clockTime,
    currency,
    boxOfficeOpensAt: clockTime,
    boxOfficeOpenHours: count,
  }),
  brandingTexts,
  invoiceTown: z
    .strictObject(invoiceBuyer.shape)
    .pick({ postalCode: true, city: true, state: true, country: true }),
  acknowledgement: letterWording.optional(),
  studentQuestion: z.string(),
  hall: z.strictObject({
    layoutName: z.string(),
    licensedCapacity: count,
    stage,
    seatPitch: z.number(),
    nearestRadius: z.number(),
    sections: z.array(sectionPlan),
  }),
  rooms: z.array(
    z.strictObject({
      room: id,
      name: z.string(),
      doorsMinutesBefore: count,
      areas: z.union([z.literal('hall'), z.array(openArea).min(1)]),
    }),
  ),
  priceTypes: z.array(z.strictObject({ priceType: id, name: z.string() })),
  articles: z.array(article),
  priceScales: z.record(id, z.array(scaleTicket).min(1)),
  ticketColours: z.array(z.strictObject({ type: id, name: z.string() })),
  /** `share` is how busy a till is relative to the others. */
  tills: z.array(z.strictObject({ terminalId: id, name: z.string(), seller: nameId, share: count })).min(1),
  users: z.array(
    z.strictObject({
      username: nameId,
      name: z.string(),
      email: z.string(),
      role,
      password: z.string().min(8),
      pin: pin.optional(),
    }),
  ),
  customers: z.array(z.strictObject({ username: nameId, name: z.string() })),
  /** The productions that each user follows, and the number of remaining places at which they want an alert. */
  wishes: z.array(z.strictObject({ username: nameId, productions: z.array(id), notifyAt: count })),
  parties: z.record(id, z.array(party).min(1)),
})

const when = z.union([
  z.strictObject({ day: z.number().int().max(1), at: clockTime }),
  z.strictObject({
    weekday: z.enum(['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']),
    nth: count,
    at: clockTime,
  }),
])
/** A day counted from the first evening, or the nth occurrence of a weekday after the second evening. See `calendar.ts`. */
export type DemoSchedule = z.infer<typeof when>

const block = z.strictObject({
  section: id,
  row: z.string(),
  seats: z.array(count).min(1),
  kind: z.enum(['house', 'kill', 'press', 'companion', 'technical']),
  reason: z.string(),
})

/** How much is sold, either as a share of capacity or as the number of places left. */
const performance = z.union([
  z.strictObject({ when, sold: share, blocks: z.array(block).default([]) }),
  z.strictObject({ when, left: z.number().int().min(0), blocks: z.array(block).default([]) }),
])
export type DemoPerformance = z.infer<typeof performance>

const openTicket = z.strictObject({
  type: id,
  name: z.string(),
  note: z.string(),
  area: id,
  prices,
  endedDaysAgo: daysAgo.optional(),
})

/** `scale` sets the prices for the hall; `tickets` are for a room without numbered seats. */
const production = z.strictObject({
  id,
  name: z.string(),
  presenter: z.string(),
  type: z.string(),
  room: id,
  description: z.string(),
  parties: id,
  announcedDaysAgo: daysAgo,
  scale: id.optional(),
  tickets: z.array(openTicket).optional(),
  performances: z.array(performance).min(1),
})
export type DemoProduction = z.infer<typeof production>

const programme = z.strictObject({ productions: z.array(production) })
const words = z.array(z.string()).min(1)
const town = z.strictObject({ city: z.string(), state: z.string(), postalCode: z.string() })

/**
 * `drawn` is the number of customers generated from the name lists. The `known` customers include a household and some
 * duplicates.
 */
const customers = z.strictObject({
  drawn: count,
  firstNames: words,
  surnames: words,
  streets: words,
  towns: z.array(z.union([z.string().transform(city => ({ city, state: '', postalCode: '' })), town])),
  accessNeeds: words,
  notes: words,
  known: z.array(profile),
})

const atTill = z.strictObject({ daysAgo, till: id, amount: money })

/** The period for which the venue has shift records: the `days` days before today. */
const week = z.strictObject({
  days: count,
  float: money,
  safe: z.strictObject({ stock: money, reason: z.string() }),
  bankedDaysAgo: z.array(daysAgo),
  movements: z.array(atTill.extend({ kind: madeKind, reason: z.string() })),
  differences: z.array(atTill.extend({ note: z.string() })),
  reservations: z.array(z.strictObject({ eventId: id, name: z.string(), phone: z.string() })),
  guestLists: z.array(z.strictObject({ eventId: id, host: z.string(), names: z.array(z.string()) })),
  schoolTrips: z.array(
    z.strictObject({ eventId: id, daysAgo, students: count, name: z.string(), street: z.string() }),
  ),
  refund: z.strictObject({ eventId: id, buyer: nameId, soldDaysAgo: daysAgo, daysAgo, reason: z.string() }),
  exchange: z.strictObject({ from: id, to: id, buyer: nameId, daysAgo }),
  voucher: z.strictObject({ code: id, name: z.string(), percent: count }),
  giftCards: z.array(z.strictObject({ code: id, amount: money })),
})

/** What differs in the American edition. `words` are replaced throughout the other files. */
export const americanOverlay = z
  .strictObject({
    venue: z.strictObject({ state: z.string(), postalCode: z.string(), timeZone: z.string(), currency }),
    charges,
    donations: prices,
    school: profile,
    areaCodes: z.array(count),
    customers: customers.pick({ firstNames: true, surnames: true, streets: true, towns: true }),
    words: z.record(z.string(), z.string()),
  })
  .parse(americanFile)

/** The demo venue, its programme and its history, as hand-written in `resources/demo`, with `reword` applied to every text. */
export function demoFiles(reword = (text: string) => text) {
  const read = <Schema extends z.ZodType>(schema: Schema, file: unknown) =>
    schema.parse(
      JSON.parse(JSON.stringify(file), (_, value) => (typeof value === 'string' ? reword(value) : value)),
    )
  const house = read(venue, venueFile)
  const userAs = (wanted: z.infer<typeof role>) => {
    const user = house.users.find(({ role }) => role === wanted)
    if (!user) throw new Error(`resources/demo: nobody has the role ${wanted}`)
    return user
  }
  const managersTill = house.tills.find(({ seller }) => seller === userAs('manager').username)
  if (!managersTill) throw new Error('resources/demo: no till is run by a manager')
  return {
    ...house,
    reword,
    productions: read(programme, programmeFile).productions,
    lastSeason: read(programme, lastSeasonFile).productions,
    people: read(customers, customersFile),
    week: read(week, weekFile),
    translatedNames: Object.entries(namesFile).flatMap(([language, words]) =>
      Object.entries(words).map(([name, text]) => ({ language, name: reword(name), text })),
    ),
    /** The manager's till, which is also used for back-office work. */
    managersTill,
    admin: userAs('admin'),
  }
}

export type DemoFiles = ReturnType<typeof demoFiles>
export type DemoTill = DemoFiles['managersTill']
