import { keyspaceQuery } from '#shared/contract/admin'
import { queryKeyspace } from '../services/admin/query'
import { withCluster } from './cluster-access'
import { type Command, CommandFailure } from './command'

/** `cli query JSON`: prints keys and values, now or at a revision. Password hashes are never shown. */
export const queryCommand: Command = {
  usage: 'JSON',
  help: `Prints the keys that match JSON, one JSON value per line; with --json, one value with all of them.

  {"get":"event:salt-road-1"}             one key
  {"prefix":"order:","limit":20}          every key with this prefix, at most 1000 by default
  {"range":["claim:a","claim:b"]}         from the first key up to the second, not including it

Each may name an earlier "revision". Keys are written without the namespace.`,
  options: {},

  async run(invocation) {
    const { flags, io, positionals } = invocation
    const question = parseQuestion(positionals)
    const answer = await withCluster(invocation, connection => queryKeyspace(connection, question))
    if (flags.json) io.out(JSON.stringify(answer))
    else for (const row of answer.rows) io.out(JSON.stringify(row))
    if (answer.more) io.err(`There are more than these ${answer.rows.length}: use a higher "limit".`)
    return 0
  },
}

function parseQuestion(positionals: readonly string[]) {
  const [text, ...more] = positionals
  if (text === undefined || more.length > 0)
    throw new CommandFailure(`query takes one JSON value, such as '{"prefix":"event:"}'.`, 2)
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch (error) {
    throw new CommandFailure(`${text} is not JSON. Write a query such as '{"prefix":"event:"}'.`, 2, {
      cause: error,
    })
  }
  const parsed = keyspaceQuery.safeParse(json)
  if (parsed.success) return parsed.data
  throw new CommandFailure(
    `${text} is not a query. Use {"get":KEY}, {"prefix":KEY,"limit":N} or {"range":[FROM,TO],"limit":N}, ` +
      'N at most 10000, each with an optional "revision".',
    2,
  )
}
