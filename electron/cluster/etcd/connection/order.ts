import { createHash } from 'node:crypto'

/**
 * The order in which a terminal tries the members. The order is deterministic, so a terminal sticks to one member, and
 * different terminals start with different members. Rendezvous hashing ensures that removing a member affects only the
 * terminals that were using it.
 */
export function inOrderOf(seed: string, endpoints: readonly string[]): string[] {
  const weight = (endpoint: string) => createHash('sha256').update(`${seed} ${endpoint}`).digest('hex')
  return [...new Set(endpoints)].sort((a, b) => (weight(a) < weight(b) ? -1 : 1))
}
