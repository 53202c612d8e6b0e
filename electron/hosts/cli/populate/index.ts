import { createHash } from 'node:crypto'
import { KeyTaken, sendUntilAnswered, writeAll } from '../../../cluster/etcd/bulk'
import { type Connection, isFull } from '../../../cluster/etcd/model'
import { remove } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { createReplica } from '../../../data/replica'
import { readFile } from '../../../platform/os/file-system'
import { shelve, shelvedAfterMs } from '../../../services/cluster/shelving'
import { hashPassword } from '../../../services/users/passwords'
import type { Uses } from '../../../terminal/uses'
import { withCluster } from '../cluster-access'
import { type CliCommand, CommandFailure, type Invocation, storeIsFull } from '../command'
import { whyNot } from '../file-argument'
import { showProgress } from '../progress'
import { extendLists } from './lists'
import { createPopulation } from './population'
import { completeSettings, flagOf, type PopulateSettings, settingNames, settingsFromFlags } from './settings'

const marker = keyspace.config.populate
const interrupted = 130

/** `cli populate`: TickETCD's data generator, adapted to this keyspace. */
export const populateCommand: CliCommand = {
  usage: '[--events N] [--users N] [--purchases N] [--seed N] [--config FILE] …',
  help: `Adds users, venues, events, ticket types, purchases, favourites and notifications to the cluster, all
generated from a seed: the same settings produce the same keys. Existing data is not changed. If a run is stopped, for
example with Ctrl+C, run it again with the same settings to continue.

  --events N  --users N  --purchases N    how many (200, 1000, 2000)
  --seed N                                a different seed generates different data (1)
  --admin-probability P                   share of users who are admins (0.01)
  --favourite-probability P               share of users with a favourite event (0.2)
  --notification-probability P            share of users to notify when an event runs low (0.2)
  --trigger-probability P                 share of these notifications already delivered (0.3)
  --seated-probability P                  share of events with numbered seats (0.1)
  --locations A,B,…  --types A,B,…        event locations, each with its own hall (12), and event types
  --ticket-types A,B,…                    names of the ticket types (pink,blue,green,red)
  --tickets-min N  --tickets-max N        capacity of a ticket type without numbered seats (50 to 400)
  --price-min P  --price-max P            adult price, in the currency (8 to 90)
  --from DAY  --to DAY                    when purchases were made (90 days up to today); events take place later
  --currency CODE  --time-zone ZONE       (EUR, Europe/Lisbon)
  --password TEXT                         the password for all users (populate); they share one hash, so use it only for testing
  --config FILE                           all of this as JSON, {"events":200,"adminProbability":0.01,"types":["Talk"]};
                                          flags take precedence

With --json the last line is {"keys","seconds","keysPerSecond"}.`,
  options: {
    config: { type: 'string' },
    ...Object.fromEntries(settingNames.map(name => [flagOf(name), { type: 'string' as const }])),
  },

  async run(invocation) {
    if (invocation.positionals.length > 0)
      throw new CommandFailure(`populate takes flags only, not "${invocation.positionals[0]}".`, 2)
    const { config: file } = invocation.values
    const said = {
      ...(typeof file === 'string' && (await readSettings(file))),
      ...settingsFromFlags(invocation.values),
    }
    completeSettings(said, dayOf(Date.now()))
    return withCluster({ ...invocation, makesFolder: true }, (connection, log) =>
      populate({ connection, log }, said, invocation),
    )
  },
}

const halfWritten =
  'Run the same command again to continue. Until then, its last orders are incomplete and the audit will report them.'

async function populate(
  { connection, log }: Uses<'connection' | 'log'>,
  said: Record<string, unknown>,
  { io, flags, signal }: Invocation,
): Promise<number> {
  const startedAt = performance.now()
  const { settings, batchesDone } = await settingsOfRun(connection, said)
  if (Date.parse(settings.to) > Date.now())
    io.err(`--to ${settings.to} is in the future, so some orders will have future dates.`)
  const run = nameOf(settings)
  const population = createPopulation(settings, await sharedHash(settings))
  await extendLists(connection, settings, population.venues)

  const progress = showProgress(population.total)
  const { outcome, written, keys } = await writeAll({
    connection,
    batchesDone,
    signal,
    entries: population.entries(),
    marker: { key: marker.key(), encode: done => marker.encode({ run, batchesDone: done }) },
    onProgress: keysSoFar => progress.update(population.drawn, keysSoFar),
  })
    .catch((error: unknown) => {
      if (isFull(error)) throw new CommandFailure(`${storeIsFull} ${halfWritten}`, 1, { cause: error })
      throw error instanceof KeyTaken ? mixedUp(error) : error
    })
    .finally(() => progress.close())
  const seconds = (performance.now() - startedAt) / 1_000
  const keysPerSecond = Math.round(written / seconds)
  if (outcome === 'complete')
    await sendUntilAnswered(connection, { compare: [], success: [remove(marker.key())] })
  if (outcome === 'complete' && Date.parse(settings.from) < Date.now() - shelvedAfterMs * 2)
    await shelveThePast({ connection, log })
  if (population.turnedAway > 0)
    io.err(`${population.turnedAway} purchases were skipped because everything was sold out.`)
  if (outcome === 'stopped') io.err(`Stopped after ${keys} keys. ${halfWritten}`)
  else if (!flags.json)
    io.out(`Wrote ${written} keys in ${seconds.toFixed(1)} s, ${keysPerSecond} per second; ${keys} in total.`)
  if (flags.json)
    io.out(JSON.stringify({ keys: written, seconds: Math.round(seconds * 1_000) / 1_000, keysPerSecond }))
  return outcome === 'complete' ? 0 : interrupted
}

/** Shelves past events, as the tills of a real venue would have done long ago. */
async function shelveThePast({ connection, log }: Uses<'connection' | 'log'>): Promise<void> {
  const replica = createReplica({ connection, log, now: Date.now })
  try {
    await replica.ready
    await shelve({ connection, replica }, Date.now())
  } finally {
    replica.close()
  }
}

function mixedUp(error: KeyTaken): CommandFailure {
  return new CommandFailure(
    `${error.key} already exists and was generated with different settings. Choose another --seed to add more data.`,
    1,
    { cause: error },
  )
}

/** The settings, plus the progress of any earlier run with the same settings. A resumed run reuses `to` by default. */
async function settingsOfRun(
  connection: Connection,
  said: Record<string, unknown>,
): Promise<{ settings: PopulateSettings; batchesDone: number }> {
  const kv = await connection.get(marker.key())
  if (kv) {
    const { run, batchesDone } = marker.edit(kv)
    const { to } = JSON.parse(run) as PopulateSettings
    const settings = completeSettings(said, to)
    if (nameOf(settings) === run) return { settings, batchesDone }
  }
  return { settings: completeSettings(said, dayOf(Date.now())), batchesDone: 0 }
}

/** Identifies a run by its settings. The password is included only as a hash. */
function nameOf(settings: PopulateSettings): string {
  const password = createHash('sha256').update(settings.password).digest('base64')
  return JSON.stringify({ ...settings, password })
}

/** The salt comes from the seed, so that a resumed run writes the same hash. */
function sharedHash({ seed, password }: PopulateSettings): Promise<string> {
  const salt = createHash('sha256').update(`populate ${seed}`).digest().subarray(0, 16)
  return hashPassword(password, salt)
}

async function readSettings(file: string): Promise<Record<string, unknown>> {
  let json: unknown
  try {
    json = JSON.parse(await readFile(file, 'utf8'))
  } catch (error) {
    const problem = error instanceof SyntaxError ? 'is not valid JSON' : `cannot be read: ${whyNot(error)}`
    throw new CommandFailure(`The settings file ${file} ${problem}.`, 2, { cause: error })
  }
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new CommandFailure(
      `The settings file ${file} must contain one JSON object, such as {"events":200}.`,
      2,
    )
  return { ...json }
}

function dayOf(epochMs: number): string {
  return new Date(epochMs).toISOString().slice(0, 10)
}
