import { strToU8 } from 'fflate'
import type { ImportEntry } from '../imports/entries'
import { kindOf, matchOf } from '../imports/file/columns'
import type { ImportAnswers } from '../imports/file/questions'
import { openTable } from '../imports/file/table'
import { placeText } from '../imports/file/tickets/names'
import { understand } from '../imports/file/understand'
import type { VenueTerms } from '../imports/venue-terms'

export const rowsOf = (labels: string[]) =>
  labels.map((label, y) => ({
    label,
    seats: Array.from({ length: 14 }, (_, x) => ({
      label: `${x + 1}`,
      slot: 14 * y + x,
      seatId: `${label}.${x + 1}`,
      x,
      y,
    })),
  }))
const seated = ['Stalls', 'Circle', 'Box 1'].map(name => ({
  areaId: name.replace(' ', ''),
  name,
  sectionId: name[0] ?? '',
}))
const performance = (
  eventId: string,
  name: string,
  start: string,
  areas: VenueTerms['performances'][number]['areas'],
) => ({
  eventId,
  name,
  start,
  areas,
  location: 'Main',
  currency: 'EUR',
  agencies: eventId === 'gala' ? ['Ticketline'] : [],
})
export const venue: VenueTerms = {
  timeZone: 'Europe/Berlin',
  currency: 'EUR',
  layouts: [
    { hall: 'Main', layout: 'Usual', plan: { hallId: 'main', layoutId: 'usual', version: 1 }, areas: seated },
  ],
  performances: [
    performance('play', 'The Salt Road', '2027-03-27T18:30:00.000Z', seated),
    performance('club', 'Late Club', '2027-06-20T19:00:00.000Z', [
      { areaId: 'floor', name: 'Floor' },
      { areaId: 'benches', name: 'Benches', ticketNames: ['Floor bench · green'], agencies: ['Ticketline'] },
    ]),
    performance('gala', 'Gala', '2027-04-30T18:00:00.000Z', seated),
    performance('gig', 'Loud Night', '2027-05-20T19:00:00.000Z', [{ areaId: 'floor', name: 'Floor' }]),
  ],
  sections: { S: rowsOf(['A', 'F', '3']), C: rowsOf(['A']), B: rowsOf(['–']) },
}

/** Reads these lines as a list of tickets for a small venue. */
export function read(lines: string[], answers: ImportAnswers = {}, now = '2027-01-01') {
  const table = openTable(strToU8(`${lines.join('\n')}\n`))
  if (kindOf(table) !== 'tickets') throw new Error(`It is read as ${kindOf(table)}`)
  const choices = { match: matchOf(table, 'tickets'), answers, fileName: 'old.csv', venue }
  const { found, questions, rejected } = understand(table, {
    kind: 'tickets',
    ...choices,
    nowMs: Date.parse(now),
  })
  const entries = found.entries as ImportEntry<'tickets'>[]
  return {
    entries,
    seats: entries.flatMap(entry => entry.tickets.map((_, n) => placeText(entry, n, venue))),
    asked: Object.fromEntries(
      questions.map(question => [question.key, question.isOpen ? 'open' : question.answer]),
    ),
    reasons: rejected.map(rejection => `${rejection.line} ${rejection.reason}`),
  }
}
