import type { Decoded } from '../../../data/keyspace'
import type { Violation } from '../rule'
import type { Facts } from './facts'
import type { Read } from './read'

/** The context of a note: the facts so far, and `shared`, which interns texts that recur in thousands of keys. */
export interface Notebook {
  facts: Facts
  shared(text: string): string
}

/** Notes what the rules need of one value, and runs the checks that need the whole value. */
type Note<Value> = (read: Read<Value>, book: Notebook) => Iterable<Violation> | undefined

/** The note for a kind, by the kind's name. */
export type NamedNote = [kindName: string, note: Note<unknown>]

export function noteOf<Value>(
  kind: { name: string; decode(text: string): Decoded<Value> },
  note: Note<Value>,
): NamedNote {
  // The cast is safe: callers look a note up by its kind's name, and pass a value decoded by that kind.
  return [kind.name, note as Note<unknown>]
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
