import { Refusal } from '#shared/contract/refusals'
import { keyspace, releaseLevel } from '../../keyspace'
import { settingOf } from '../../replica'
import { raiseFor } from '../../terminal/raise-level'
import type { StatusBoard } from '../../terminal/status'
import type { TerminalParts } from '../../terminal/uses'

/** A fixed seed makes the demonstration house the same everywhere, except for its dates. */
const seed = 1

/**
 * @returns how many users it made
 * @throws Refusal `ALREADY_SET_UP` when the cluster has data of its own.
 */
export async function fillWithDemo(terminal: TerminalParts, status: StatusBoard): Promise<number> {
  const { connection, replica, clock, log } = terminal
  if (settingOf(replica.state, 'demo')?.users.length) return 0
  // Loaded on demand: a cluster needs the demo's texts and seat plans only once.
  const { demoAdmin, loadDemo } = await import('./house')
  const loaded = await loadDemo({ connection, now: clock.now(), seed, log, onProgress: status.starting })
  if (loaded.outcome === 'not-empty') throw new Refusal('ALREADY_SET_UP', {})
  const marked = await connection.get(keyspace.config.demo.key())
  if (marked) await replica.reached(marked.modRevision)
  // Like every new house, it starts at this release's level.
  await raiseFor(terminal, demoAdmin, releaseLevel)
  return loaded.outcome === 'loaded' ? loaded.users : 0
}
