/** Fields that are never shown, printed or exported, in any kind of value. */
const secret = new Set([
  'passwordHash',
  'pinHash',
  'mailPassword',
  'secretHash',
  'passwordMark',
  'collectSecret',
])
const keysWithSecrets = /^(user:|config:(mail|collect-secret)$)/

/**
 * A stored value for display: parsed, and without secrets. Text that is not JSON is returned unchanged, unless its key
 * is of a kind that holds secrets.
 */
export function printable(key: string, text: string): unknown {
  try {
    return JSON.parse(text, (name, value: unknown) => (secret.has(name) ? '(hidden)' : value))
  } catch {
    return keysWithSecrets.test(key) ? '(hidden: not JSON)' : text
  }
}
