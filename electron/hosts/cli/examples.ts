import { type ExampleName, exampleNames, exampleSql, fieldsOf } from '#shared/imports/examples'
import { adminText } from '#shared/languages/en/cluster/admin'
import { withCluster } from './cluster-access'
import { CommandFailure, type Invocation } from './command'
import { statusOfFound } from './found'

const usageOf = (name: ExampleName) => [name, ...fieldsOf(name).map(field => `[${field}=…]`)].join(' ')

export const examplesHelp = `TickETCD's four sample queries are saved under the names below. Each has its own columns, with amounts in the
currency's smallest unit. If you omit a field, it matches everything.

${exampleNames.map(name => `  ${usageOf(name).padEnd(44)}${adminText.salesQuery.exampleNames[name]}`).join('\n')}`

/** `cli query EXAMPLE`: runs one of the query window's saved examples. */
export async function runExample(name: ExampleName, invocation: Invocation): Promise<number> {
  const { flags, io, positionals } = invocation
  const asked = positionals.slice(1).map(given => {
    const [, field = '', value = ''] = /^(\w+)=(.*)$/s.exec(given) ?? []
    if (!fieldsOf(name).includes(field)) throw new CommandFailure(`Usage: query ${usageOf(name)}`, 2)
    return [field, value]
  })
  // Imported lazily, because reading keys does not need DuckDB.
  const { withCopyNow } = await import('../../data/warehouse/read-now')
  const { queryCopy } = await import('../../data/warehouse/reports/query')
  const { revision, columns, more, ...answer } = await withCluster(invocation, (connection, log) =>
    withCopyNow(connection, log, ({ store }) =>
      queryCopy(store, exampleSql(name, Object.fromEntries(asked))),
    ),
  )
  const rows = answer.rows.map(row => Object.fromEntries(columns.map((column, at) => [column, row[at]])))
  if (flags.json) io.out(JSON.stringify({ revision, rows, more }))
  else for (const row of rows) io.out(JSON.stringify(row))
  if (more) io.err(`Only the first ${rows.length} rows are shown. Narrow the query.`)
  return statusOfFound(rows, 'No results.', invocation)
}
