import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { uuidForm } from '../file/ids'
import type { VenueImportRun } from './run'

/** The data that belongs to an import, read at a single revision. */
export interface Holdings {
  revision: number
  /** The keys of one kind that the import created, in order. */
  of(kind: { name: string }): KeyValue[]
  /**
   * The notifications that tills sent automatically to the imported users, and the `told:` keys of the imported events.
   * They are removed with the import.
   */
  messages: KeyValue[]
  /** Descriptions of later changes to the imported data, and of records that depend on it. */
  builtOn: string[]
}

const {
  audit,
  claim,
  event,
  inbox,
  ledger: sequences,
  mail,
  notification,
  order,
  outbox,
  purchase,
  step,
  told,
  user,
} = keyspace
const kindOf = ({ key }: KeyValue) => key.slice(0, key.indexOf(':'))
const isOf = (kv: KeyValue, ...kinds: { name: string }[]) => kinds.some(({ name }) => name === kindOf(kv))

/** Reads all the venue's data. Any key that refers to an imported person, event or order depends on the import. */
export async function holdingsOf(run: VenueImportRun): Promise<Holdings> {
  const own = new Map<string, KeyValue[]>()
  const of: Holdings['of'] = ({ name }) => own.get(name) ?? []
  const builtOn: string[] = []
  let revision = 0
  for await (const page of run.connection.pages('')) {
    revision = page.revision
    for (const kv of page.kvs.filter(kv => run.wroteAt(kv.createRevision))) {
      if (!own.get(kindOf(kv))?.push(kv)) own.set(kindOf(kv), [kv])
      // Tills write these automatically. A claim or a purchase only changes together with its order.
      if (!run.wroteAt(kv.modRevision) && !isOf(kv, sequences, notification, claim, purchase))
        builtOn.push(`${nameOf(kv)} has ${isOf(kv, user) ? 'signed in, or was changed' : 'changed'}.`)
    }
  }
  const ids = new Set([user, event, order].flatMap(of).map(({ key }) => key.slice(key.indexOf(':') + 1)))
  const people = new Set(of(user).map(({ key }) => key.split(':')[1]))
  const messages: KeyValue[] = []
  const uuids = new RegExp(uuidForm, 'g')
  for await (const { kvs } of run.connection.pages('', { revision }))
    for (const kv of kvs) {
      // These keys only refer to another key, which is reported separately.
      const isSecondHand =
        isOf(kv, audit, step, purchase, outbox) || (isOf(kv, claim) && kv.value.includes('"orderId"'))
      if (isSecondHand || run.wroteAt(kv.createRevision)) continue
      const namesIt = `${kv.key} ${kv.value}`.match(uuids)?.some(id => ids.has(id))
      const isToItsPeople = isOf(kv, inbox, mail) && people.has(kv.key.split(':')[1])
      if (isToItsPeople || (namesIt && isOf(kv, told))) messages.push(kv)
      else if (namesIt) builtOn.push(`${nameOf(kv)} is for one of its events, people or orders.`)
    }
  return { revision, of, messages, builtOn }
}

function nameOf(kv: KeyValue): string {
  const decoded = isOf(kv, order) ? order.decode(kv.value) : undefined
  if (decoded?.ok && decoded.value.status !== 'abandoned') return `Order ${decoded.value.number}`
  const named = [user, event].find(kind => isOf(kv, kind))?.decode(kv.value)
  return named?.ok ? `"${named.value.name}"` : `The key ${kv.key}`
}
