import { csvFile, csvText } from '#shared/base/csv'
import { localAt } from '#shared/base/local-time'
import type { VenueTerms } from '#shared/imports/venue-terms'

/** A sample ticket list for the demo's last seated performance, including a cancelled ticket and an unknown row. */
export function exampleFile({ performances, sections, timeZone }: VenueTerms): File {
  const {
    name = '',
    start = '',
    areas = [],
  } = performances
    .filter(performance => performance.areas.some(({ sectionId }) => sectionId))
    .sort((a, b) => a.start.localeCompare(b.start))
    .at(-1) ?? {}
  const area = areas.find(({ sectionId }) => sectionId)
  const row = sections[area?.sectionId ?? '']?.at(-1)
  const sold = [
    ['1041', 'Sol Yates', row?.label, 'paid'],
    ['1041', 'Sol Yates', row?.label, 'paid'],
    ['1042', 'Tia Zane', row?.label, 'reserved'],
    ['1043', 'Ole Brandt', row?.label, 'cancelled'],
    ['1044', 'Una Pell', 'Last', 'paid'],
  ]
  const when = start && localAt(Date.parse(start), timeZone)
  const rows = sold.map(([order, buyer, label, state], n) =>
    [order, `77001${n}`, name, when, area?.name, label, row?.seats[n]?.label, '21.00', state, buyer].map(
      cell => csvText(cell ?? ''),
    ),
  )
  const headings = ['Order', 'Barcode', 'Event', 'Date', 'Section', 'Row', 'Seat', 'Price', 'Status', 'Name']
  return new File([csvFile([headings, ...rows], { decimalMark: '.' })], 'example.csv')
}
