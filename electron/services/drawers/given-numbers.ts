import { isDeepStrictEqual } from 'node:util'
import { highest, type LastDrawerNumbers, noNumbers } from '#shared/drawers/last-numbers'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { unchanged } from '../../cluster/etcd/txn'
import { keyspace, noSeries, seriesKey } from '../../data/keyspace'
import { keptOf } from '../../data/replica'
import type { PersistedValue } from '../../terminal/kept'
import type { TerminalParts } from '../../terminal/uses'
import { skipping } from './skipping'

/** The highest numbers seen from any till. They are stored in the data folder, so that a restored cluster cannot reuse them. */
export interface GivenNumbers {
  /** Whether this till has seen higher numbers than these. */
  isAheadOf(numbers: LastDrawerNumbers): boolean
  /** Resolves once these numbers have been saved to disk or the failure has been logged. */
  note(numbers: LastDrawerNumbers): Promise<void>
  /**
   * Advances the venue's series past the numbers that the cluster has lost. The audit record explains the gap.
   * @throws ClusterFailure
   */
  skipLost(): Promise<void>
  /**
   * Tracks the numbers that other tills issue, and skips lost numbers. Call this only once the audit log has the till's
   * journal.
   */
  follow(): BackgroundJob
}

const isAhead = (one: LastDrawerNumbers, other: LastDrawerNumbers) =>
  !isDeepStrictEqual(highest(one, other), highest(other))

export async function openGivenNumbers(options: TerminalParts, kept: PersistedValue<LastDrawerNumbers>) {
  const { connection, replica, auditLog, terminalId, log } = options
  let known = (await kept.read()) ?? noNumbers
  let written = Promise.resolve()
  const failed = (what: string) => (err: unknown) =>
    log.error({ 'event.action': 'numbers-failed', err }, what)

  const given: GivenNumbers = {
    isAheadOf: numbers => isAhead(known, numbers),
    note(numbers) {
      if (!isAhead(numbers, known)) return written
      known = highest(known, numbers)
      written = written.then(() => kept.write(known)).catch(failed('could not keep the last numbers'))
      return written
    },
    async skipLost() {
      for (;;) {
        const kv = await connection.get(seriesKey)
        const series = kv ? keyspace.series.edit(kv) : noSeries
        if (!isAhead(known, series)) return
        const { write, entry } = await skipping(options, terminalId, series, known)
        await auditLog.administer({
          compare: [unchanged(seriesKey, kv?.modRevision ?? 0)],
          success: [write],
          entry,
        })
      }
    },
    follow() {
      const stopListening = replica.onChange(
        ({ anew, kinds }) => (anew || kinds.has(keyspace.series.name)) && following.soon(),
      )
      const following = backgroundJob(options, {
        name: 'numbers',
        does: 'skip lost numbers',
        everyMs: Number.POSITIVE_INFINITY,
        againMs: 500,
        atOnce: true,
        async work() {
          const series = keptOf(replica.state, keyspace.series).get(seriesKey) ?? noNumbers
          void given.note(series)
          if (isAhead(known, series)) await given.skipLost()
        },
        onClose() {
          stopListening()
          return written
        },
      })
      return following
    },
  }
  return given
}
