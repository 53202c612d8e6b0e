import { allKinds, rangeOf } from './kinds'

/** A field that is secret in one kind is hidden in all kinds, because one value can quote another. */
const secret = new Set(allKinds.flatMap(({ traits }) => traits.secrets))
const withSecrets = allKinds.filter(({ traits }) => traits.secrets.length > 0).map(rangeOf)

/**
 * A stored value for display: parsed, and without secrets. Text that is not JSON is returned unchanged, unless its key
 * is of a kind that holds secrets.
 */
export function printable(key: string, text: string): unknown {
  try {
    return JSON.parse(text, (name, value: unknown) => (secret.has(name) ? '(hidden)' : value))
  } catch {
    return withSecrets.some(start => key.startsWith(start)) ? '(hidden: not JSON)' : text
  }
}
