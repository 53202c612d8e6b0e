import type { Calendar } from './calendar'
import type { DemoAudience } from './past-sales'

const hourMs = 3_600_000
const paymentTermDays = 14

/** The first invoice is overdue, and the second is not yet due. */
const schoolTrips = [
  { eventId: 'quays-film', daysAgo: 26, students: 24, name: 'Ardglen School', street: '4 Signal Hill' },
  { eventId: 'first-drafts', daysAgo: 9, students: 12, name: 'Knockrea College', street: '18 Mill Race' },
]

/** Adds a booking for each school, with two teachers, on an invoice that has not been paid. */
export function invoiceSchools(audiences: ReadonlyMap<string, DemoAudience>, calendar: Calendar): void {
  for (const { eventId, daysAgo, students, name, street } of schoolTrips) {
    const audience = audiences.get(eventId)
    if (!audience) throw new Error(`resources/demo: there is no performance ${eventId}`)
    const party = [...Array<string>(students).fill('student'), 'adult', 'adult']
    const dueAt = new Date(calendar.openedDaysAgo(daysAgo - paymentTermDays)).toISOString()
    const buyer = { name, street, postalCode: 'T12 X000', city: 'Cork', country: 'IE' }
    const visit = audience.oneMore(party, calendar.openedDaysAgo(daysAgo) + hourMs)
    audience.visits.push({ ...visit, buyer: undefined, reserves: { invoice: { dueAt, buyer } } })
  }
}
