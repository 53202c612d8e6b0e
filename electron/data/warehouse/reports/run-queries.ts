import type { ReportFilter } from '#shared/reports/contract'
import { columnsOf, type ReportName } from '#shared/reports/reports'
import { usualName } from './run-places'

export type Query = string | ((filter: ReportFilter) => string)

/** A report that totals another report's rows by production, so that the two cannot disagree. */
interface RunQuery {
  /** The report with a row for each date. */
  of: ReportName
  /** SQL for the columns that are not sums. A non-aggregate column splits a production into several rows. */
  others?: Record<string, string>
  order: string
}

const runs = {
  'by-production': {
    of: 'by-event',
    others: { sold: 'any_value(share_sold)', dates: 'any_value(whole_run)' },
    order: 'sum(own.net) DESC',
  },
  'tickets-by-production': {
    of: 'by-ticket-type',
    others: {
      priceKey: 'substr(own.priceKey, length(own.eventId) + 1)',
      dates: 'any_value(whole_run)',
      ticket: 'min(own.ticket)',
      price: 'min(own.price)',
    },
    order: 'sum(own.net) DESC',
  },
  'occupancy-by-production': {
    of: 'occupancy',
    others: { full: 'sum(own.sold) / nullif(sum(own.capacity), 0)' },
    order: 'min(own.starts)',
  },
  'stock-by-production': { of: 'stock', others: { area: 'own.area' }, order: 'min(own.starts)' },
  'attendance-by-production': {
    of: 'attendance',
    others: { share: 'sum(own.came) / nullif(sum(own.sold), 0)' },
    order: 'max(own.starts) DESC',
  },
  'abandoned-by-production': { of: 'abandoned', others: { step: 'own.step' }, order: 'sum(own.worth) DESC' },
  'due-by-production': { of: 'due-by-date', order: 'sum(own.due) DESC' },
} as const satisfies Partial<Record<ReportName, RunQuery>>
export type RunName = keyof typeof runs

const naming = {
  productionId: 'coalesce(production_id, own.eventId)',
  production: "coalesce(any_value(title), min(own.eventId), 'no-performance')",
  first: 'coalesce(any_value(first_day), min(events.day))',
  dates: 'nullif(count(DISTINCT own.eventId), 0)',
}

const productions = `
  SELECT production_id, ${usualName} AS title, min(day) AS first_day,
    count(*) FILTER (status <> 'draft' OR sold.sold > 0) AS whole_run,
    sum(sold.sold) / nullif(sum(capacity) FILTER (status NOT IN ('cancelled', 'draft') OR sold.sold > 0), 0) AS share_sold
  FROM chosen_events LEFT JOIN house USING (event_id) LEFT JOIN sold USING (event_id) GROUP BY production_id`

function addedUp(name: RunName, ofDates: string): string {
  const { of, others, order }: RunQuery = runs[name]
  const given: Record<string, string> = { ...naming, ...others }
  // Every query continues a WITH clause, so the inner query needs one too.
  return `
    SELECT ${columnsOf(name).map(({ key }) => given[key] ?? `sum(own."${key}")`)}
    FROM (WITH unused AS (SELECT 1) ${ofDates}) AS own(${columnsOf(of).map(({ key }) => `"${key}"`)})
      LEFT JOIN events ON event_id = own.eventId LEFT JOIN (${productions}) USING (production_id)
    GROUP BY ALL ORDER BY ${order}, 2, 1, 5`
}

/** The per-production report queries, derived from the per-date ones. */
export function runQueries(ofDates: Record<(typeof runs)[RunName]['of'], Query>) {
  const queryOf = (name: RunName) => (filter: ReportFilter) => {
    const query = ofDates[runs[name].of]
    return addedUp(name, typeof query === 'string' ? query : query(filter))
  }
  return Object.fromEntries(Object.keys(runs).map(name => [name, queryOf(name as RunName)])) as Record<
    RunName,
    Query
  >
}
