import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { uuidForm } from '../file/ids'
import type { VenueImportRun } from './run'

/** What an import holds at one revision. */
export interface Holdings {
  revision: number
  /** The keys of one kind that it created, in their order. */
  of(kind: { name: string }): KeyValue[]
  /** The notifications that tills have given to its people by themselves, and the `told:` keys of its events. They go with it. */
  messages: KeyValue[]
  /** What others have changed in them or made from them, in sentences. */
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

/** Reads the whole venue. Any key that names a person, an event or an order of the import is built on it. */
export async function holdingsOf(run: VenueImportRun): Promise<Holdings> {
  const own = new Map<string, KeyValue[]>()
  const of: Holdings['of'] = ({ name }) => own.get(name) ?? []
  const builtOn: string[] = []
  let revision = 0
  for await (const page of run.connection.pages('')) {
    revision = page.revision
    for (const kv of page.kvs.filter(kv => run.wroteAt(kv.createRevision))) {
      if (!own.get(kindOf(kv))?.push(kv)) own.set(kindOf(kv), [kv])
      // Tills write these by themselves. A claim or a purchase changes only with its order.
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
      // These only tell of another key, which is named itself.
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
