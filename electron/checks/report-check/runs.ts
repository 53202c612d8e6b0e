import { addTo, type ReportedFigures } from './reported'

/**
 * The report check's figures, plus per-production totals of the figures for individual dates.
 * @param productionIds by event; an event without one counts as its own production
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
