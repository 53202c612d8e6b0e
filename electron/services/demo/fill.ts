import { usualAudienceRules } from '#shared/audience/audience'
import { Refusal } from '#shared/contract/refusals'
import { absent, put } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { settingOf, venueFormatVersion } from '../../data/replica'
import type { Computer } from '../../terminal/computer'
import { raiseFor, raiseFormatVersion } from '../../terminal/raise-format-version'
import type { TerminalParts } from '../../terminal/uses'
import { stockShop } from './shop'
import type { Demo } from './venue/editions'

/** A fixed seed makes the demo venue the same everywhere, except for its dates. */
const seed = 1

/**
 * @returns the number of users created
 * @throws Refusal `ALREADY_SET_UP` if the cluster already has data.
 */
export async function fillWithDemo(
  terminal: TerminalParts,
  { status, demoEdition }: Computer,
): Promise<number> {
  const { connection, replica, clock, log } = terminal
  if (settingOf(replica.state, 'demo')?.users.length) return 0
  // Loaded on demand, because a cluster needs the demo's texts and seating plans only once.
  const { demoIn, loadDemo } = await import('./venue')
  const loaded = await loadDemo({
    connection,
    now: clock.now(),
    seed,
    edition: demoEdition,
    log,
    onProgress: status.starting,
    // Older tills must be locked out before anything is stored that they would misread.
    prepare: ({ admin, formatVersion }) => raiseFormatVersion(terminal, admin, formatVersion),
  })
  if (loaded.outcome === 'not-empty') throw new Refusal('ALREADY_SET_UP', {})
  const marked = await connection.get(keyspace.config.demo.key())
  if (marked) await replica.reached(marked.modRevision)
  // Like every new venue, the demo starts at this release's format version.
  await raiseFor(terminal, demoIn(settingOf(replica.state, 'demo')?.edition).admin, formatVersions.changes)
  await keepLaterReservations(terminal)
  await addBranding(terminal, demoIn(settingOf(replica.state, 'demo')?.edition))
  await stockShop(terminal)
  return loaded.outcome === 'loaded' ? loaded.users : 0
}

/** This rule needs the upgraded format version, so it cannot be loaded with the rest of the venue. */
async function keepLaterReservations({ connection, replica }: TerminalParts) {
  if (venueFormatVersion(replica.state) < formatVersions.changes) return
  const { audience } = keyspace.config
  const rules = audience.encode({ ...usualAudienceRules, reserveLaterForMs: 48 * 3_600_000 })
  await connection.txn({ compare: [absent(audience.key())], success: [put(audience.key(), rules)] })
}

/** Pictures need the upgraded format version too. */
async function addBranding({ connection, replica }: TerminalParts, demo: Demo) {
  if (venueFormatVersion(replica.state) < formatVersions.entries) return
  const { brandingTxn } = await import('./venue/branding')
  const { succeeded, revision } = await connection.txn(brandingTxn(demo))
  if (succeeded) await replica.reached(revision)
}
