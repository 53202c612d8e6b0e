import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import { type KeptLease, keepLease } from '../cluster/etcd/lease'
import { ClusterFailure, type Connection, needsMending } from '../cluster/etcd/model'
import { put, unchanged } from '../cluster/etcd/txn'
import { keyspace, releaseFormatVersion } from '../data/keyspace'
import { instantOf } from '../platform/clock'
import { claimPresence, untilNobodyElse } from './enrol'
import type { PersistedValue } from './kept'
import type { Uses } from './uses'

/** A till that sends no heartbeat for this long is considered gone. */
const leaseTtlSeconds = 15
/** Every heartbeat is a guarded write through the whole cluster. It also lets every till see that its watch is working. */
const beatEveryMs = 2_000
/** Retry sooner after an unconfirmed heartbeat, because the heartbeat determines whether the till can sell. */
const beatAgainMs = 500

/**
 * Whether a till is running. A presence key alone does not prove it, because a backup or a crash leaves one behind, so
 * this waits until the key is rewritten or expires. A key that outlasts its lease is being kept alive.
 */
export async function isRunning(connection: Connection, terminalId: string): Promise<boolean> {
  const read = async () => (await connection.get(keyspace.presence.key(terminalId)))?.modRevision
  const first = await read()
  const giveUpAt = performance.now() + 2 * leaseTtlSeconds * 1_000
  for (let now = first; now !== undefined; now = await pause(beatAgainMs).then(read))
    if (now !== first || performance.now() > giveUpAt) return true
  return false
}

/** The result of the last heartbeat. */
export type Beat =
  | { confirmed: true; ms: number; revision: number }
  | { confirmed: false; failure: ClusterFailure }

export interface Presence {
  close(): Promise<void>
}

interface KeepPresenceOptions extends Uses<'connection' | 'terminalId' | 'clock' | 'log'> {
  folder: string
  /** The id of this run of the terminal. It stays the same across retries. */
  life?: string
  /** The id of the previous run. */
  lastLife: PersistedValue<string>
  /** Whether this application runs the nodes. */
  runsNodes?(): boolean
  /** The venue clock's offset. `clock` must be the computer's own. */
  offsetMs?(): number
  version?: string
  onBeat(beat: Beat): void
}

/**
 * Maintains this terminal's presence in the cluster, and reports whether each heartbeat was confirmed.
 * @throws EnrolmentFailure if a copy of this folder is running elsewhere.
 */
export async function keepPresence(options: KeepPresenceOptions): Promise<Presence> {
  const { connection, terminalId, folder, runsNodes, life = newId(), lastLife, clock, log, onBeat } = options
  const key = keyspace.presence.key(terminalId)
  const who = () => ({
    terminalId,
    folder,
    runsNodes: runsNodes?.(),
    offsetMs: options.offsetMs?.() || undefined,
    version: options.version,
    level: releaseFormatVersion,
    notifies: true,
  })
  const lives = { now: life, last: await lastLife.read() }
  let closed = false
  let beat = 0
  let lease: KeptLease | undefined
  let revision = 0
  let stop = () => {}

  const stand = async () => {
    const kept = await keepLease(connection, {
      ttlSeconds: leaseTtlSeconds,
      log,
      onLost: () => {
        lease = undefined
      },
    })
    try {
      const claim = { ...who(), leaseId: kept.leaseId }
      revision = await claimPresence(connection, claim, lives, clock)
    } catch (error) {
      // Stop renewing the lease. Otherwise, a presence key that was written without a response would remain forever.
      void kept.close()
      throw error
    }
    lease = kept
  }

  const once = async () => {
    const startedAt = clock.monotonic()
    try {
      if (!lease) await stand()
      else {
        const sign = { ...who(), life, clock: instantOf(clock), beat: ++beat }
        const value = keyspace.presence.encode(sign)
        const { leaseId } = lease
        const result = await connection.txn({
          compare: [unchanged(key, revision)],
          success: [put(key, value, { leaseId })],
        })
        // Either an unanswered heartbeat changed the key or the lease expired. Claim the key again, which also checks its
        // owner.
        if (result.succeeded) revision = result.revision
        else await stand()
      }
      onBeat({ confirmed: true, ms: clock.monotonic() - startedAt, revision })
      return true
    } catch (error) {
      if (!(error instanceof ClusterFailure)) throw error
      onBeat({ confirmed: false, failure: error })
      return false
    }
  }

  const next = (afterMs = beatEveryMs) => {
    stop = clock.after(afterMs, async () => {
      const confirmed = await once().catch((error: unknown) => {
        log.error(
          { 'event.action': 'presence-failed', err: error },
          'could not announce this till to the other tills',
        )
        return false
      })
      if (!closed) next(confirmed ? beatEveryMs : beatAgainMs)
    })
  }

  await stand().catch(async (error: unknown) => {
    // Start anyway: an admin needs a running till to see and repair the cluster's problem.
    if (!needsMending(error)) throw error
    await untilNobodyElse(connection, { terminalId, folder }, lives, clock)
    onBeat({ confirmed: false, failure: error })
  })
  await lastLife.write(lives.now).catch((error: unknown) => {
    log.warn(
      { 'event.action': 'life-not-kept', err: error },
      'could not record this start; the next one may take a few seconds longer',
    )
  })
  next()
  return {
    async close() {
      closed = true
      stop()
      await lease?.close().catch((error: unknown) => {
        log.info(
          { 'event.action': 'presence-left-to-lease', err: error },
          'could not sign off; the other tills will notice automatically',
        )
      })
    },
  }
}
