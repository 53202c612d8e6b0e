import { validate as isGenerated } from 'uuid'
import { searchText, seeker, typedWords } from '#shared/base/folded'
import { withPlainDomain } from '#shared/base/mail-address'
import { readableAddress } from '#shared/base/readable-address'
import type { BuyerName } from '#shared/orders/find-orders'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { mirror } from '../../cluster/etcd/watch'
import { keyspace } from '../../data/keyspace'
import type { Log } from '../../platform/logging/log'
import { areAlike, isSamePhone, wordsOf } from './likeness'
import { withEmail } from './merged-details'
import { buyerOf, linkedAtMost } from './records'

/** Matches a line in the notes that contains only a phone number. Imports store a second number there. */
const numberLine = /^[+(]?\d[\d ()/-]{7,}$/gm

/** A customer and their searchable text. */
interface DirectoryEntry {
  person: BuyerName
  text: string
  mergedInto?: string | undefined
  doubles?: string[] | undefined
}

/** The details entered for a new customer. */
type ContactInput = Record<'name' | 'email' | 'phone', string>

const doublesShown = 3

/** This terminal's local copy of the customer list. Hashes are discarded as the records are read. */
export interface Directory {
  /** Resolves when all customers have been read. */
  readonly ready: Promise<void>
  /** The customers whose name, email, phone number or username matches the text. */
  find(text: string, limit: number): BuyerName[]
  /** Like `find`, but an empty text matches everyone. `total` includes matches beyond the limit. */
  list(text: string, limit: number): { customers: BuyerName[]; total: number }
  /** A few customers who may be this person, starting with those who have the same address or number. */
  alike(typed: ContactInput): BuyerName[]
  /** The username of the record that has this address. */
  withEmail(email: string): string | undefined
  close(): void
}

/**
 * Reads every customer once, then watches for changes. Searches are linear scans, because a full-text index of 100,000
 * customers took 166 MB and up to 800 ms.
 */
export function openDirectory({ connection, log }: { connection: Connection; log: Log }): Directory {
  let entries = new Map<string, DirectoryEntry>()
  let ready = () => {}
  const whole = new Promise<void>(resolve => {
    ready = resolve
  })
  const take = (into: Map<string, DirectoryEntry>, kv: KeyValue) => {
    const decoded = keyspace.user.decode(kv.value)
    if (!decoded.ok || decoded.value.role !== 'customer' || decoded.value.state !== 'active') {
      into.delete(kv.key)
      return
    }
    const { username, name, email, phone, mergedInto, doubles, passwordHash, unconfirmed } = decoded.value
    const address = email ?? unconfirmed?.email ?? ''
    // Skip generated usernames, which would match almost any short search.
    const handles = [...new Set([address, readableAddress(address)]), isGenerated(username) ? '' : username]
    into.set(kv.key, {
      person: {
        ...buyerOf(decoded.value),
        ...(passwordHash && { hasPassword: true }),
        ...(unconfirmed && { unconfirmed }),
      },
      text: searchText(name, { handles, phone, morePhones: decoded.value.notes?.match(numberLine) ?? [] }),
      mergedInto,
      doubles,
    })
  }
  /** The customers with a matching record. A duplicate resolves to the customer it was merged into. */
  const matching = (fits: (entry: DirectoryEntry) => boolean): Set<DirectoryEntry> => {
    const found = new Set<DirectoryEntry>()
    for (const entry of entries.values()) {
      let own = fits(entry) ? entry : undefined
      for (let links = 0; own?.mergedInto !== undefined && links < linkedAtMost; links++)
        own = entries.get(keyspace.user.key(own.mergedInto))
      if (own) found.add(own)
    }
    return found
  }
  const shown = (entry: DirectoryEntry): BuyerName => {
    const all = new Set([entry])
    for (const { doubles = [] } of all)
      for (const double of doubles) all.add(entries.get(keyspace.user.key(double)) ?? entry)
    return withEmail(
      entry.person,
      [...all].map(({ person }) => person),
    )
  }
  const list = (typed: string, limit: number) => {
    const fits = typed.trim() === '' ? () => true : seeker(withPlainDomain(typed))
    const found = matching(({ text }) => fits(text))
    return { customers: best(found, typed, limit).map(shown), total: found.size }
  }
  const alike = ({ name, email, phone }: ContactInput) => {
    const address = withPlainDomain(email.trim()).toLowerCase()
    const digits = phone.replace(/\D/g, '').slice(-4)
    const reached = matching(
      ({ person, text }) =>
        (address !== '' && person.email?.toLowerCase() === address) ||
        (digits !== '' && text.endsWith(digits) && isSamePhone(phone, person.phone)),
    )
    const words = wordsOf(name)
    // Splitting every name would be slow. Similar names share a word, so pre-filter by the start of each word.
    const beginnings = words.map(word => ` ${word.slice(0, 2)}`)
    const named = matching(
      ({ person, text }) =>
        beginnings.some(one => text.includes(one)) && areAlike(words, wordsOf(person.name)),
    )
    return [...new Set([...reached, ...named])].slice(0, doublesShown).map(shown)
  }
  const watching = mirror({
    connection,
    prefix: keyspace.user.prefix(),
    log,
    onSnapshot() {
      const next = new Map<string, DirectoryEntry>()
      return {
        take: kvs => {
          for (const kv of kvs) take(next, kv)
        },
        done: () => {
          entries = next
          ready()
        },
      }
    },
    onChanges(_revision, changes) {
      for (const change of changes)
        if (change.type === 'put') take(entries, change.kv)
        else entries.delete(change.key)
    },
    onState: () => {},
  })
  return {
    ready: whole,
    find: (text, limit) => (text.trim() === '' ? [] : list(text, limit).customers),
    list,
    alike,
    withEmail(email) {
      const asked = email.toLowerCase()
      for (const { person } of entries.values())
        if (person.email?.toLowerCase() === asked) return person.username
      return undefined
    },
    close: () => watching.close(),
  }
}

/**
 * Sorts names that begin with the typed text first and unconfirmed accounts last, then each group by name. A single
 * letter matches thousands of customers, so only the best matches are kept.
 */
function best(entries: Iterable<DirectoryEntry>, typed: string, limit: number): DirectoryEntry[] {
  const first = ` ${typedWords(typed)[0]?.[0]}`
  const rank = ({ text, person }: DirectoryEntry) => (person.unconfirmed ? 2 : text.startsWith(first) ? 0 : 1)
  const isBefore = (one: DirectoryEntry, other: DirectoryEntry) =>
    (rank(one) - rank(other) || (one.text < other.text ? -1 : 1)) < 0
  const kept: DirectoryEntry[] = []
  for (const entry of entries) {
    const last = kept[limit - 1]
    if (last && isBefore(last, entry)) continue
    kept.splice(kept.findLastIndex(other => isBefore(other, entry)) + 1, 0, entry)
    if (kept.length > limit) kept.pop()
  }
  return kept
}
