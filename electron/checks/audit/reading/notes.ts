import type { Decoded } from '../../../data/keyspace'
import type { AuditViolation } from '../rule'
import type { Facts } from './facts'
import type { DecodedRecord } from './read'

/** Passed to a `FactCollector`. Holds the facts so far, and `shared`, which interns strings that recur in thousands of keys. */
export interface Notebook {
  facts: Facts
  shared(text: string): string
}

/** Collects the facts that the rules need from one value, and runs the checks that need the whole value. */
type FactCollector<Value> = (
  read: DecodedRecord<Value>,
  book: Notebook,
) => Iterable<AuditViolation> | undefined

/** A `FactCollector` paired with the name of the key kind that it handles. */
export type NamedNote = [kindName: string, note: FactCollector<unknown>]

export function noteOf<Value>(
  kind: { name: string; decode(text: string): Decoded<Value> },
  note: FactCollector<Value>,
): NamedNote {
  // The cast is safe because callers look up a note by its kind's name, and pass a value decoded by that kind.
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
