import { usualAudienceRules } from '#shared/audience/audience'
import { Refusal } from '#shared/contract/refusals'
import { absent, put } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { settingOf, venueFormatVersion } from '../../data/replica'
import { raiseFor } from '../../terminal/raise-format-version'
import type { StatusBoard } from '../../terminal/status'
import type { TerminalParts } from '../../terminal/uses'

/** A fixed seed makes the demo venue the same everywhere, except for its dates. */
const seed = 1

/**
 * @returns the number of users created
 * @throws Refusal `ALREADY_SET_UP` if the cluster already has data.
 */
export async function fillWithDemo(terminal: TerminalParts, status: StatusBoard): Promise<number> {
  const { connection, replica, clock, log } = terminal
  if (settingOf(replica.state, 'demo')?.users.length) return 0
  // Loaded on demand, because a cluster needs the demo's texts and seating plans only once.
  const { demoAdmin, loadDemo } = await import('./venue')
  const loaded = await loadDemo({ connection, now: clock.now(), seed, log, onProgress: status.starting })
  if (loaded.outcome === 'not-empty') throw new Refusal('ALREADY_SET_UP', {})
  const marked = await connection.get(keyspace.config.demo.key())
  if (marked) await replica.reached(marked.modRevision)
  // Like every new venue, the demo starts at this release's format version.
  await raiseFor(terminal, demoAdmin, formatVersions.changes)
  await keepLaterReservations(terminal)
  return loaded.outcome === 'loaded' ? loaded.users : 0
}

/** This rule needs the upgraded format version, so it cannot be loaded with the rest of the venue. */
async function keepLaterReservations({ connection, replica }: TerminalParts) {
  if (venueFormatVersion(replica.state) < formatVersions.changes) return
  const { audience } = keyspace.config
  const rules = audience.encode({ ...usualAudienceRules, reserveLaterForMs: 48 * 3_600_000 })
  await connection.txn({ compare: [absent(audience.key())], success: [put(audience.key(), rules)] })
}
