import { usualDayStart } from '#shared/base/business-day'
import { booksText } from '#shared/languages/en/index'
import { type ReportName, reportNames, reports } from '#shared/reports/reports'
import { readNow } from '../../data/warehouse/read-now'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure, type Invocation } from './command'
import { foundHelp, foundOptions, statusOfFound } from './found'
import { givenFilter, withDays } from './report-filter'

/** These reports have rows only when an event is selected, regardless of the date range. */
const ofOneEvent: readonly ReportName[] = ['settlement', 'pace', 'seats', 'seats-packed']

/** `cli report NAME`: prints a report's rows for other programs to read. */
export const reportCommand: CliCommand = {
  usage:
    'NAME [--from DAY --until DAY] [--production ID] [--event ID] [--type NAME] [--currency CODE] [--fail-if-empty]',
  help: `Reads the cluster and prints the rows of a report, one JSON object per line; with --json, a single value with all rows and
their revision. Amounts are in the currency's smallest unit.

${reportNames.map(name => `  ${name.padEnd(26)}${booksText.reports[name].question}`).join('\n')}

  --from, --until    first and last business day, such as 2026-11-20 (default: first sale to today)
  --production       all dates of a production, by its id; "report by-production" lists the ids
  --event, --type    one event (by id) or one event type. These reports need --event: ${ofOneEvent.join(', ')}
  --currency         default: the production's, or else the one with the highest sales
${foundHelp}

A business day ends at ${usualDayStart} the next morning in the venue's time zone, unless the venue has set a different
time. For example, a sale at 1 am belongs to the previous day.

With --json the last line is {"report","revision","currency","rows":[…]}.`,
  options: {
    ...foundOptions,
    from: { type: 'string' },
    until: { type: 'string' },
    production: { type: 'string' },
    event: { type: 'string' },
    type: { type: 'string' },
    currency: { type: 'string' },
  },

  async run(invocation) {
    const { flags, io } = invocation
    const name = nameOf(invocation)
    const given = givenFilter(invocation)
    const { filter, page } = await withCluster(invocation, async (connection, log) => {
      const filter = await withDays(connection, given)
      return { filter, page: await readNow(connection, { names: [name], filter }, log) }
    })
    const columns = Object.keys(reports[name])
    const rows = (page.reports[0]?.rows ?? []).map(row =>
      Object.fromEntries(columns.map((column, at) => [column, row[at]])),
    )
    const { revision, currency } = page
    if (flags.json) io.out(JSON.stringify({ report: name, revision, currency, rows }))
    else for (const row of rows) io.out(JSON.stringify(row))
    if (ofOneEvent.includes(name)) {
      if (given.eventId)
        return statusOfFound(rows, `Nothing was found for the event "${given.eventId}".`, invocation)
      // Scripts rely on the documented status for an empty result, so do not treat this as a failure.
      io.err(`The report ${name} covers a single event. Add --event ID; "report by-event" lists the ids.`)
      return statusOfFound(rows, undefined, invocation)
    }
    const days = `${given.from ? `from ${filter.from} ` : ''}until ${filter.until}`
    const production = given.productionId ? `the production "${given.productionId}" and ` : ''
    const sentence = `Nothing was found for ${production}the business days ${days}. Sales after midnight belong to the previous day.`
    return statusOfFound(rows, sentence, invocation)
  },
}

function nameOf({ positionals: [asked, ...more] }: Invocation): ReportName {
  const name = reportNames.find(reportName => reportName === asked)
  if (name === undefined || more.length > 0)
    throw new CommandFailure(`report takes one name: ${reportNames.join(', ')}.`, 2)
  return name
}
