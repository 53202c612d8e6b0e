import { z } from 'zod'
import { reportFilter } from '#shared/contract/reports'
import { type ReportName, reportNames, reports } from '#shared/domain/reports'
import { booksText } from '#shared/languages/en/index'
import { readNow } from '../warehouse/read-now'
import { withCluster } from './cluster-access'
import { type Command, CommandFailure, type Invocation } from './command'

/** `cli report NAME`: prints a report's rows for other programs to read. */
export const reportCommand: Command = {
  usage: 'NAME [--from DAY --until DAY] [--event ID] [--type NAME] [--currency CODE]',
  help: `Reads the cluster and prints the rows of a report, one JSON object per line; with --json, one value with all rows and
their revision. Amounts are in the currency's smallest unit.

${reportNames.map(name => `  ${name.padEnd(16)}${booksText.reports[name].question}`).join('\n')}

  --from, --until    first and last business day, such as 2026-11-20 (default: first sale to today)
  --event, --type    one event by its id; one event type
  --currency         default: the one with the highest sales`,
  options: {
    from: { type: 'string' },
    until: { type: 'string' },
    event: { type: 'string' },
    type: { type: 'string' },
    currency: { type: 'string' },
  },

  async run(invocation) {
    const { flags, io } = invocation
    const { name, filter } = parse(invocation)
    const page = await withCluster(invocation, (connection, log) =>
      readNow(connection, { names: [name], filter }, log),
    )
    const columns = Object.keys(reports[name])
    const rows = (page.reports[0]?.rows ?? []).map(row =>
      Object.fromEntries(columns.map((column, at) => [column, row[at]])),
    )
    const { revision, currency } = page
    if (flags.json) io.out(JSON.stringify({ report: name, revision, currency, rows }))
    else for (const row of rows) io.out(JSON.stringify(row))
    return 0
  },
}

function parse({ positionals, values }: Invocation) {
  const [asked, ...more] = positionals
  const name = reportNames.find(own => own === asked)
  if (name === undefined || more.length > 0)
    throw new CommandFailure(`report takes one name: ${reportNames.join(', ')}.`, 2)
  const parsed = reportFilter.safeParse({
    from: values.from ?? '1970-01-01',
    until: values.until ?? new Date().toISOString().slice(0, 10),
    ...(values.event !== undefined && { eventId: values.event }),
    ...(values.type !== undefined && { eventType: values.type }),
    ...(values.currency !== undefined && { currency: values.currency }),
  })
  if (!parsed.success) throw new CommandFailure(`report: ${z.prettifyError(parsed.error)}`, 2)
  return { name: name satisfies ReportName, filter: parsed.data }
}
