import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import { type BulkEntry, sendUntilAnswered, writeAll } from '../../../cluster/etcd/bulk'
import type { Compare, Connection } from '../../../cluster/etcd/model'
import { get, packed, put, unchanged, valueAt } from '../../../cluster/etcd/txn'
import { keyspace, passwordMark, prefixEnd, type User } from '../../../data/keyspace'
import type { Log } from '../../../platform/logging/log'
import { hashPassword } from '../../users'
import { buildDemo } from './build'
import { demoVenue } from './content'

export type DemoOutcome =
  | { outcome: 'loaded'; users: number; keys: number }
  /** The demo is already fully loaded. */
  | { outcome: 'already-loaded' }
  /** The cluster has users, events or orders of its own; nothing was changed. */
  | { outcome: 'not-empty' }

const { config } = keyspace
const demoKey = config.demo.key()

/** The key prefixes that show that a cluster is in use. Merely starting a terminal writes none of them. */
const worked = ['user:', 'venue:', 'section:', 'event:', 'area:', 'ticket:', 'claim:', 'order:']

const noneIn = (key: string, rangeEnd: string): Compare => ({
  key,
  rangeEnd,
  target: 'create',
  is: '=',
  revision: 0,
})
const noneUnder = (prefix: string) => noneIn(prefix, prefixEnd(prefix))

/** The only setting that starting a terminal writes is the trusted date. */
const noSettings = [
  noneIn('config:', config.date.key()),
  noneIn(`${config.date.key()}\0`, prefixEnd('config:')),
]

/**
 * Fills an empty cluster with the demo venue, generated from `seed` (an integer) and `now` (epoch milliseconds). Users
 * are written last, so no one can sign in until everything is loaded. The next call completes an interrupted load, using
 * its original seed and time.
 * @param onProgress called with a progress message.
 * @throws ClusterFailure if the cluster refuses a request or is unreachable for about a minute.
 */
export async function loadDemo(options: {
  connection: Connection
  now: number
  seed: number
  log: Log
  onProgress?: (step: Message) => void
}): Promise<DemoOutcome> {
  const { connection, log, onProgress } = options
  const begun = await begin(connection, {
    seed: options.seed,
    asOf: new Date(options.now).toISOString(),
    users: [],
  })
  if ('outcome' in begun) return begun
  const { seed, asOf, modRevision } = begun

  const users = demoUsers()
  const built = await buildDemo({ seed, now: asOf })
  const isCustomer = ({ key }: BulkEntry) => key.startsWith(keyspace.user.prefix())
  const [customers, entries] = [built.filter(isCustomer), built.filter(entry => !isCustomer(entry))]
  await writeAll({
    connection,
    entries,
    onProgress: keys =>
      onProgress?.(coded.start.movingIn(demoVenue.venue.name, percent(keys, entries.length))),
  })
  const values = await users
  const shown = demoVenue.users.map(({ username, password, pin }, index) => {
    const pinHash = values[index]?.pinHash
    return {
      username,
      password,
      ...(pin && pinHash && { pin: { digits: pin, mark: passwordMark(pinHash) } }),
    }
  })
  const last = packed({
    compare: [unchanged(demoKey, modRevision), noneUnder(keyspace.user.prefix())],
    success: [
      ...customers.map(({ key, value }) => put(key, value)),
      ...values.map(user => put(keyspace.user.key(user.username), keyspace.user.encode(user))),
      put(demoKey, config.demo.encode({ seed, asOf, users: shown })),
    ],
  })
  const { succeeded } = await sendUntilAnswered(connection, last)
  // The write fails if a duplicate of it committed first, or if another terminal finished the load or set up the cluster.
  if (!succeeded && !(await isComplete(connection))) return { outcome: 'not-empty' }
  log.info({ 'event.action': 'demo-loaded', 'demo.keys': entries.length }, 'Loaded the demo')
  return { outcome: 'loaded', users: shown.length, keys: built.length + values.length + 1 }
}

type DemoNote = { seed: number; asOf: string; users: { username: string; password: string }[] }

/** Writes a marker to show that the demo is being loaded, or finds the marker left by an interrupted load. */
async function begin(
  connection: Connection,
  note: DemoNote,
): Promise<(Pick<DemoNote, 'seed' | 'asOf'> & { modRevision: number }) | DemoOutcome> {
  // Read first: a full cluster refuses even a write whose condition fails, and the till must still be able to start.
  if (await isComplete(connection)) return { outcome: 'already-loaded' }
  const { succeeded, revision, results } = await sendUntilAnswered(connection, {
    compare: [...worked.map(noneUnder), ...noSettings],
    success: [put(demoKey, config.demo.encode(note))],
    failure: [get(demoKey)],
  })
  if (succeeded) return { ...note, modRevision: revision }
  const kv = valueAt(results, 0)
  if (!kv) return { outcome: 'not-empty' }
  const { seed, asOf, users } = config.demo.edit(kv)
  return users.length > 0 ? { outcome: 'already-loaded' } : { seed, asOf, modRevision: kv.modRevision }
}

async function isComplete(connection: Connection): Promise<boolean> {
  const kv = await connection.get(demoKey)
  return kv !== undefined && config.demo.read(kv).users.length > 0
}

const percent = (part: number, whole: number) => `${Math.floor((100 * part) / whole)} %`

/** The users who can sign in. */
const demoUsers = (): Promise<User[]> =>
  Promise.all(
    demoVenue.users.map(async ({ password, pin, ...user }) => ({
      ...user,
      state: 'active' as const,
      passwordHash: await hashPassword(password),
      ...(pin && { pinHash: await hashPassword(pin) }),
    })),
  )
