import type { Lock } from './recovery'

/** The lock on a key, or on a kind's prefix. */
export function lockOn(key: string): Lock {
  const [kind, id = ''] = key.split(':')
  return { kind: kind as Lock['kind'], id: decodeURIComponent(id) }
}
