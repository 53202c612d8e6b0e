import { hash } from 'node:crypto'
import type { ShopRecord } from '#shared/imports/ticketcd'
import { allUnder } from '../../../cluster/etcd/all-under'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import type { StoredImport } from '../../../data/keyspace/imports'
import type { ReplicaState } from '../../../data/replica'
import type { ShopFileLine } from '../file/lines'
import { readShop } from '../file/read-shop'
import type { Locale } from '../file/shapes'
import type { ImportedShop, ShopImportQuestion } from '../file/shop'
import { bringIn } from './bring-in'
import { fullHashesAtMost } from './people'
import { type Importer, openRun } from './run'
import { type Missing, missingOf } from './survey'
import { prepareVenue, termsOf } from './terms'

/** A checked file, with its internal inconsistencies and its conflicts with the venue's data. */
export interface ValidatedShop {
  read: number
  shop: ImportedShop
  questions: ShopImportQuestion[]
}

export interface VenueImportOptions {
  locale: Partial<Locale>
  isTrial: boolean
  allowsRejected: boolean
  hashesFully: boolean
}

export const mustAsk = ({ questions }: ValidatedShop, { allowsRejected }: VenueImportOptions): boolean =>
  questions.length > 0 && !allowsRejected

export function fingerprintOf(lines: readonly ShopFileLine[]): string {
  const pairs = lines.map(({ key, value }) => [key, value])
  return hash(
    'sha256',
    JSON.stringify(pairs, (name, value) => (name === 'password' ? undefined : value)),
  )
}

/** Returns the stored import that matches `isIt` and has not been undone, and the id that a new import would get. */
export async function findImport(connection: Connection, isIt: (record: StoredImport) => boolean) {
  const all = await allUnder(connection, keyspace.importRun.prefix())
  const kv = all.find(
    one => keyspace.importRun.read(one).state !== 'taken-back' && isIt(keyspace.importRun.read(one)),
  )
  return { kv, nextId: `TCD${all.length + 1}` }
}

/**
 * Compares TickETCD's data with the venue's and writes the missing records. Writes nothing in a preview, or if there are
 * unanswered questions.
 * @throws ImportFailure
 */
export async function importInto(
  { venue: state, signal, ...importer }: Importer & { venue: ReplicaState; signal: AbortSignal },
  lines: readonly ShopFileLine[],
  choices: VenueImportOptions,
) {
  const { connection } = importer
  const fingerprint = fingerprintOf(lines)
  const { kv, nextId: importId } = await findImport(connection, record => record.fingerprint === fingerprint)
  const startedAt = new Date().toISOString()
  const terms = termsOf(state, choices.locale)
  const fresh = { importId, fingerprint, state: 'writing' as const, startedAt, terms, revisions: [] }
  const run = openRun(importer, kv ? { kv } : { fresh }, signal)
  const shop = readShop(lines, run.record.terms)
  const missing = await missingOf(shop, run)
  // Once an import has started, its date format cannot change.
  const asked = shop.questions.filter(({ id }) => !kv || id !== 'date-order')
  const checked: ValidatedShop = { read: lines.length, shop, questions: [...asked, ...missing.questions] }
  const isKnown = kv ? run.record.state === 'done' : isNothing(missing)
  const hashesFully = choices.hashesFully || missing.users.length <= fullHashesAtMost
  const isWritten = !isKnown && !choices.isTrial && !mustAsk(checked, choices)
  if (isWritten) {
    await prepareVenue(connection, state, run.record.terms, shop.lists)
    await bringIn(run, missing, hashesFully)
  }
  return { checked, isKnown, isWritten, hashesFully, record: run.record }
}

const isNothing = ({ users, events, favourites, notifications }: Missing) =>
  [users, events, favourites, notifications].every(things => things.length === 0)

export async function shopImportsOf(connection: Connection): Promise<ShopRecord[]> {
  return (await allUnder(connection, keyspace.importRun.prefix())).map(kv => {
    const { importId, startedAt: at, state } = keyspace.importRun.read(kv)
    return { importId, at, state: state === 'done' || state === 'taken-back' ? state : 'begun' }
  })
}
