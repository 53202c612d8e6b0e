import type { OfferedEvent } from '#shared/api/http/programme'

/** RFC 5545 allows 75 bytes a line. */
const lineBytes = 75

/** The programme as an iCalendar file. Times are UTC, which every calendar shows in its reader's zone. */
export function calendarOf(
  events: readonly OfferedEvent[],
  house: { venueId: string; name: string },
  now: string,
): string {
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//TickETCD//Box Office//EN',
    `X-WR-CALNAME:${text(house.name)}`,
    ...events.flatMap(event => [
      'BEGIN:VEVENT',
      `UID:${event.eventId}@${house.venueId}.ticketcd`,
      `DTSTAMP:${time(now)}`,
      `DTSTART:${time(event.start)}`,
      ...(event.end ? [`DTEND:${time(event.end)}`] : []),
      `SUMMARY:${text(event.name)}`,
      `LOCATION:${text(event.location)}`,
      `CATEGORIES:${text(event.type)}`,
      ...(event.description ? [`DESCRIPTION:${text(event.description)}`] : []),
      `STATUS:${event.status === 'cancelled' ? 'CANCELLED' : 'CONFIRMED'}`,
      'END:VEVENT',
    ]),
    'END:VCALENDAR',
  ]
  return lines.map(line => `${folded(line)}\r\n`).join('')
}

const time = (instant: string) => new Date(instant).toISOString().replace(/[-:]|\.\d+/g, '')

/** What people wrote can neither end its line nor begin another value. */
const text = (written: string) =>
  written
    .replace(/[\\;,]/g, '\\$&')
    .replace(/\r\n|[\r\n\u2028\u2029]/g, '\\n')
    .replace(/\p{Cc}/gu, ' ')

/** Breaks a long line between two characters. */
function folded(line: string): string {
  let bytes = 0
  return line.replace(/./gsu, character => {
    const size = Buffer.byteLength(character)
    bytes += size
    if (bytes <= lineBytes) return character
    bytes = 1 + size
    return `\r\n ${character}`
  })
}
