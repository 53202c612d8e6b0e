import type { Decoded } from '../../../data/keyspace'
import type { AuditViolation } from '../rule'
import type { Facts } from './facts'
import type { DecodedRecord } from './read'

/** The context of a note: the facts so far, and `shared`, which interns texts that recur in thousands of keys. */
export interface Notebook {
  facts: Facts
  shared(text: string): string
}

/** Notes what the rules need of one value, and runs the checks that need the whole value. */
type FactCollector<Value> = (read: DecodedRecord<Value>, book: Notebook) => Iterable<AuditViolation> | undefined

/** The note for a kind, by the kind's name. */
export type NamedNote = [kindName: string, note: FactCollector<unknown>]

export function noteOf<Value>(
  kind: { name: string; decode(text: string): Decoded<Value> },
  note: FactCollector<Value>,
): NamedNote {
  // The cast is safe: callers look a note up by its kind's name, and pass a value decoded by that kind.
  return [kind.name, note as FactCollector<unknown>]
}

export function createNotebook(facts: Facts): Notebook {
  const texts = new Map<string, string>()
  return {
    facts,
    shared(text) {
      const known = texts.get(text)
      if (known !== undefined) return known
      texts.set(text, text)
      return text
    },
  }
}
