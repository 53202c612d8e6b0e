import { addTo, type ReportedFigures } from './reported'

/**
 * The report check's own figures, and with them those of single dates added up by production.
 * @param productionIds by event; one without is a production of its own
 */
export function withRuns(figures: ReportedFigures, productionIds: ReadonlyMap<string, string | undefined>): ReportedFigures {
  const all = new Map(figures)
  for (const [name, amount] of figures) {
    const [report, row = '', column = ''] = name.split('\t')
    const [eventId = ''] = row.split(':')
    const production = productionIds.get(eventId) ?? eventId
    if (report === 'by-event') addTo(all, 'by-production', production, { [column]: amount })
    if (report === 'by-ticket-type')
      addTo(all, 'tickets-by-production', `${production} ${row.slice(eventId.length)}`, { [column]: amount })
  }
  return all
}
