import type { Lock } from './recovery'

/** The lock on a key, or on the prefix for all keys of one kind. */
export function lockOn(key: string): Lock {
  const [kind, id = ''] = key.split(':')
  return { kind: kind as Lock['kind'], id: decodeURIComponent(id) }
}
