import ICAL from 'ical.js'
import { isTimeZone } from '../../base/local-time'
import { newSheet, type Sheet } from '../../files/sheet'
import { UnreadableFile } from '../../files/unreadable'

/** An event that repeats without an end gives so many dates. */
const repeatsAtMost = 366

const headings = ['ID', 'Event', 'Start', 'End', 'Location', 'Description', 'Type', 'Status']

/** An iCalendar file as a sheet with a row for each date. @throws UnreadableFile */
export function calendarSheet(text: string): Sheet {
  const { sheet, add } = newSheet()
  try {
    const calendar = ICAL.Component.fromString(text)
    const parts = calendar.getAllSubcomponents('vevent').filter(part => part.hasProperty('dtstart'))
    const uidOf = (part: ICAL.Component) => part.getFirstPropertyValue('uid')
    const exceptions = parts.filter(part => part.hasProperty('recurrence-id'))
    const firsts = parts.filter(part => !exceptions.includes(part))
    const events = parts.flatMap(part => {
      const isAlone = !exceptions.includes(part) || !firsts.some(first => uidOf(first) === uidOf(part))
      const own = exceptions.filter(other => !exceptions.includes(part) && uidOf(other) === uidOf(part))
      return isAlone ? new ICAL.Event(part, { exceptions: own }) : []
    })
    for (const [n, cells] of [headings, ...events.flatMap(rowsOf)].entries()) add({ number: n, cells })
  } catch (error) {
    throw error instanceof UnreadableFile ? error : new UnreadableFile('broken')
  }
  return sheet
}

function rowsOf(event: ICAL.Event): string[][] {
  if (!event.isRecurring()) return [rowOf(event.uid, event, event.startDate, event.endDate)]
  const rows: string[][] = []
  const dates = event.iterator()
  for (let date = dates.next(); date && rows.length < repeatsAtMost; date = dates.next()) {
    const { item, startDate, endDate } = event.getOccurrenceDetails(date)
    rows.push(rowOf(`${event.uid} ${date}`, item, startDate, endDate))
  }
  return rows
}

function rowOf(id: string | null, event: ICAL.Event, start: ICAL.Time, end: ICAL.Time): string[] {
  const { component, summary, location, description } = event
  const zone = String(component.getFirstProperty('dtstart')?.getParameter('tzid') ?? '')
  const written = (time: ICAL.Time) => {
    if (time.isDate) return String(time)
    if (time.zone.tzid !== 'floating') return time.toJSDate().toISOString()
    // A zone that is neither described nor known stays in the text, which is then rejected.
    return zone ? `${time}${isTimeZone(zone) ? `[${zone}]` : ` ${zone}`}` : String(time)
  }
  const more = ['categories', 'status'].map(name => component.getFirstPropertyValue(name))
  const hasEnd = end.compare(start) > 0
  return [id, summary, written(start), hasEnd ? written(end) : '', location, description, ...more].map(cell =>
    String(cell ?? ''),
  )
}
