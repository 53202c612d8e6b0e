import { keyspaceQuery } from '#shared/cluster/keyspace-contract'
import { type ExampleName, exampleNames, exampleSql, fieldsOf } from '#shared/imports/examples'
import { adminText } from '#shared/languages/en/cluster/admin'
import { queryKeyspace } from '../../services/cluster/query-keyspace'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure, type Invocation } from './command'
import { foundHelp, foundOptions, statusOfFound } from './found'

const usageOf = (name: ExampleName) => [name, ...fieldsOf(name).map(field => `[${field}=…]`)].join(' ')

const examplesHelp = `TickETCD's four sample queries are saved under the names below. Each has its own columns, with amounts in the
currency's smallest unit. If you omit a field, it matches everything.

${exampleNames.map(name => `  ${usageOf(name).padEnd(44)}${adminText.salesQuery.exampleNames[name]}`).join('\n')}`

/** `cli query EXAMPLE`: runs one of the query window's saved examples. */
async function runExample(name: ExampleName, invocation: Invocation): Promise<number> {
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

/** `cli query JSON`: prints keys and values, now or at a revision. Password hashes are never shown. */
export const queryCommand: CliCommand = {
  usage: 'JSON|EXAMPLE [FIELD=VALUE…] [--fail-if-empty]',
  help: `Prints the keys that match JSON, one JSON value per line; with --json, a single value containing them all.

  {"get":"event:salt-road-1"}             one key
  {"prefix":"order:","limit":20}          every key with this prefix, at most 1000 by default
  {"range":["claim:a","claim:b"]}         from the first key up to, but not including, the second

Each query can specify an earlier "revision". Keys are written without the namespace.

${examplesHelp}

${foundHelp}

With --json the last line is {"revision","rows":[{"key","value","createRevision","modRevision"}],"more"}.`,
  options: foundOptions,

  async run(invocation) {
    const { flags, io, positionals } = invocation
    const example = exampleNames.find(name => name === positionals[0])
    if (example) return runExample(example, invocation)
    const question = parseQuestion(positionals)
    const answer = await withCluster(invocation, connection => queryKeyspace(connection, question))
    if (flags.json) io.out(JSON.stringify(answer))
    else for (const row of answer.rows) io.out(JSON.stringify(row))
    if (answer.more) io.err(howToReadOn(question, answer))
    return statusOfFound(answer.rows, 'No matching keys.', invocation)
  },
}

function howToReadOn(
  question: ReturnType<typeof parseQuestion>,
  { rows, revision }: Awaited<ReturnType<typeof queryKeyspace>>,
): string {
  const pastAll = (prefix: string) =>
    prefix.replace(/.$/s, last => String.fromCharCode(last.charCodeAt(0) + 1))
  const to = 'range' in question ? question.range[1] : 'prefix' in question && pastAll(question.prefix)
  const next = { range: [`${rows.at(-1)?.key} `, to], limit: rows.length, revision }
  return `The results were limited to ${rows.length}. To continue, run this query: ${JSON.stringify(next)}`
}

function parseQuestion(positionals: readonly string[]) {
  const [text, ...more] = positionals
  if (text === undefined || more.length > 0)
    throw new CommandFailure(`query takes one JSON value, such as '{"prefix":"event:"}'.`, 2)
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch (error) {
    throw new CommandFailure(
      `${text} is not valid JSON. Use a query such as '{"prefix":"event:"}', or one of ${exampleNames.join(', ')}.`,
      2,
      {
        cause: error,
      },
    )
  }
  const parsed = keyspaceQuery.safeParse(json)
  if (parsed.success && 'range' in parsed.data) checkOrder(parsed.data.range)
  if (parsed.success) return parsed.data
  throw new CommandFailure(
    `${text} is not a valid query. Use {"get":KEY}, {"prefix":KEY,"limit":N} or {"range":[FROM,TO],"limit":N}, ` +
      'where N is at most 10000. Each can also have a "revision".',
    2,
  )
}

function checkOrder([from, to]: readonly [string, string]) {
  // In etcd, a range end of a zero byte means that the range is unbounded.
  if (to > '\0' && Buffer.compare(Buffer.from(from), Buffer.from(to)) > 0)
    throw new CommandFailure(`The range is reversed: "${from}" comes after "${to}".`, 2)
}
