import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { currency } from '../base/money'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { lastNumbers } from '../drawers/last-numbers'
import { witness } from '../drawers/movement'
import { draft, mostSettled, paidBy, settlement } from '../drawers/settlement'
import { chartOfAccounts } from './accounts'
import { customerFilter } from './audience'
import { month } from './months'
import { reportNames } from './reports'
import { targets } from './targets'
import { value } from './value'

const day = z.iso.date()

/** The filter that all reports on a page share. */
export const reportFilter = z.strictObject({
  /** Business days of the venue, inclusive. */
  from: day,
  until: day,
  /** Counts the last day only up to the current time of day, for comparison with a period that ends today. */
  isUpToNow: z.boolean().optional(),
  /** Defaults to the production's currency, or else to the currency with the highest takings. */
  currency: currency.optional(),
  productionId: id.optional(),
  eventId: id.optional(),
  /** The performances that a statement covers. */
  eventIds: z.array(id).max(mostSettled).optional(),
  eventType: z.string().max(60).optional(),
  /** Only the `customers` and `audience` reports use these. */
  ...customerFilter.shape,
  /** The earlier production to compare each production with. Only the `upcoming` report uses it. */
  against: z.record(id, id).optional(),
  /** The maximum number of rows in each report. */
  mostRows: z.number().int().min(1).optional(),
  /** The name of a ticket type, in any event. Only the `stock` report uses it. */
  ticket: z.string().max(80).optional(),
  /** The fields below filter the page to a single bar in a report's chart. */
  seller: nameId.optional(),
  /** Where the order was made. Its refunds and exchanges count there too, whoever made them. */
  channel: z.enum(['counter', 'kiosk', 'online', 'api', 'imported']).optional(),
  terminalId: id.optional(),
  method: z.string().max(80).optional(),
  /** A row of `by-goods`. Only the `orders` report uses it. */
  extra: z.string().max(120).optional(),
  /** Event, ticket type and price type, separated by colons. If the event is omitted, the price matches on every date. */
  priceKey: z.string().max(400).optional(),
  /** The names used in the run reports. */
  zone: z.string().max(80).optional(),
  priceName: z.string().max(80).optional(),
  /** The weekday of the performance. */
  playsOn: z.coerce.number().int().min(1).max(7).optional(),
  /** Event, area and slot, separated by colons. Matches that seat on every date that uses the event's plan. */
  seat: z.string().max(400).optional(),
  /** Monday is 1. Uses the venue's local time. */
  weekday: z.coerce.number().int().min(1).max(7).optional(),
  hour: z.coerce.number().int().min(0).max(23).optional(),
})
export type ReportFilter = z.infer<typeof reportFilter>

/** Reports that share one filter. */
const reportQuestion = z.strictObject({
  names: z.array(z.enum(reportNames)).min(1).max(reportNames.length),
  filter: reportFilter,
})
export type ReportQuestion = z.infer<typeof reportQuestion>

const rows = z.array(z.array(value))

const report = z.looseObject({
  name: z.enum(reportNames),
  rows,
  /** Set if `mostRows` applies: the number of all the rows, and a row with their totals. The journal has one for each account. */
  whole: z.looseObject({ count: z.number().int(), totals: rows }).optional(),
})

const reportPage = z.looseObject({
  /** Everything on the page reflects this cluster revision, which was reached at `at`. */
  revision: z.number().int(),
  at: z.iso.datetime(),
  currency,
  /** Every currency that has sales, highest takings first. Amounts in different currencies are never added together. */
  currencies: z.array(currency),
  /** In the order requested. The columns of each row are defined in `shared/reports/reports`. */
  reports: z.array(report),
})
export type ReportPage = z.infer<typeof reportPage>

/** The state of the reporting copy. */
export const warehouseState = z.discriminatedUnion('phase', [
  /** No report has been requested at this till yet, or the copy is being opened. */
  z.looseObject({ phase: z.literal('opening') }),
  z.looseObject({ phase: z.literal('rebuilding'), done: z.number(), total: z.number() }),
  z.looseObject({ phase: z.literal('live'), revision: z.number() }),
  z.looseObject({ phase: z.literal('failed'), problem: z.string() }),
])
export type WarehouseState = z.infer<typeof warehouseState>

const queryAnswer = z.looseObject({
  revision: z.number().int(),
  columns: z.array(z.string()),
  rows,
  /** There are more rows than these. */
  more: z.boolean(),
})
export type QueryAnswer = z.infer<typeof queryAnswer>

/** Sales reports, read from this till's reporting copy of the cluster. */
export const reportsContract = {
  /** Reads all of a page's data at one revision, with one result per request. The first call opens the reporting copy. */
  read: reads('manager')
    .input(z.array(reportQuestion).min(1).max(5))
    .output(z.array(reportPage))
    .errors(refusing('REPORTS_NOT_READY')),
  /** The copy's current state, followed by each change. */
  state: reads('manager').output(eventIterator(warehouseState)),
  /** Rebuilds the copy from the cluster. The sales themselves are untouched. */
  rebuild: reads('manager').input(z.strictObject({})).output(z.looseObject({})),
  /** The venue's accounts for journal entries. */
  accounts: reads('manager').input(z.strictObject({})).output(chartOfAccounts),
  setAccounts: writes('manager')
    .input(z.strictObject({ seen: chartOfAccounts, wanted: chartOfAccounts }))
    .output(chartOfAccounts)
    .errors(refusing('EDITED_MEANWHILE')),
  /** Permanently closes this month and all earlier months, in every currency. Does nothing if the month is already closed. */
  closeMonth: writes('manager')
    .input(z.strictObject({ month }))
    .output(z.looseObject({}))
    .errors(refusing('MONTH_NOT_OVER', 'REPORTS_NOT_READY', 'HOUSE_NOT_RAISED', 'EDITED_MEANWHILE')),
  /** The closed promoter settlements, each followed by its supplements, and the letterhead for the next one. */
  settlements: reads('manager')
    .input(z.strictObject({}))
    .output(
      z.looseObject({
        settlements: z.array(settlement),
        last: lastNumbers.optional(),
        letterhead: z.array(z.string()),
      }),
    ),
  /**
   * Closes a settlement for these events, or a supplement if they are already settled. The till takes only the terms and
   * currency from `seen` and recalculates the rest. The call is refused if the result differs from `seen`.
   */
  settle: writes('manager')
    .input(
      z.strictObject({
        operationId: id,
        eventIds: z.array(id).min(1).max(mostSettled),
        seen: draft,
        paidBy,
        witness: witness.optional(),
        /** Refuse to pay out more cash than the safe's recorded balance. */
        unlessShort: z.boolean().optional(),
      }),
    )
    .output(z.looseObject({}))
    .errors({
      ...refusing('EDITED_MEANWHILE', 'REPORTS_NOT_READY', 'PAPER_NUMBERS_NEEDED', 'HOLDS_LESS'),
      ...refusing('WITNESS_NEEDED', 'PIN_WRONG', 'PIN_LOCKED', 'PIN_NOT_SET'),
    }),
  targets: reads('manager')
    .input(z.strictObject({}))
    .output(z.looseObject({ months: targets })),
  /** Changes the months in which `wanted` differs from `seen`. */
  setTargets: writes('manager')
    .input(z.strictObject({ seen: targets, wanted: targets }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
  /** Runs one SELECT against the copy, with a ten-second time limit. */
  query: reads('admin')
    .input(z.strictObject({ sql: z.string().trim().min(1).max(20_000) }))
    .output(queryAnswer)
    .errors(refusing('REPORTS_NOT_READY', 'QUERY_FAILED')),
}
