import { setTimeout as delay } from 'node:timers/promises'
import { readRunning } from '../../cluster/data-folder'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { CommandFailure, type Io } from './command'

/** How long to wait while an unknown till loads the demo. That till might have been closed partway through. */
const othersTakeMs = 60_000

/** The demo is written in many transactions and violates the audit rules until the last one commits. */
export async function untilDemoLoaded(
  connection: Connection,
  { dataDir, io, signal }: { dataDir: string; io: Io; signal: AbortSignal | undefined },
): Promise<void> {
  let loader = await whoLoads(connection, dataDir)
  if (loader) io.err('Waiting for the demo to finish loading.')
  const giveUpAt = performance.now() + othersTakeMs
  for (; loader; loader = await whoLoads(connection, dataDir)) {
    if (signal?.aborted) throw new CommandFailure('Stopped before the demo had finished loading.')
    if (loader === 'unknown' && performance.now() > giveUpAt)
      return io.err(
        'Continuing although the demo is incomplete. Start the till with --demo to finish loading it.',
      )
    await delay(200)
  }
}

/** @returns undefined if there is nothing to wait for */
async function whoLoads(
  connection: Connection,
  dataDir: string,
): Promise<'own-till' | 'unknown' | undefined> {
  const running = await readRunning(dataDir)
  const { demo } = keyspace.config
  const stored = await connection.get(demo.key())
  const marker = stored && demo.decode(stored.value)
  // The users are written last.
  if (marker && (!marker.ok || marker.value.users.length > 0)) return undefined
  // A till publishes its endpoints before it writes the marker.
  if (running?.isLoadingDemo && running.endpoints?.some(at => connection.endpoints.includes(at)))
    return 'own-till'
  return marker && 'unknown'
}
