import { readAllSequences } from '../../../checks/audit/venue-marks'
import { formatVersions, type RestoreEpoch } from '../../../data/keyspace'
import { instantOf } from '../../../platform/clock'
import { askToCompare } from '../../../terminal/compared-journals'
import { reaches } from '../../../terminal/format-version'
import type { ChangeJournal } from '../changes/journal'
import { laterOf } from '../restoring/lacks'
import { handIn, lackedBy } from './hand-in'
import { type ReplayOptions, replay } from './replay'
import {
  type EpochReading,
  firstRestoreEpoch,
  nextRestoreEpoch,
  owesJournal,
  writeRestoreEpoch,
} from './restore-epoch'

/** A running till appears in the restored cluster within this time. */
const showsItselfMs = 5_000
/** With this limit, selling pauses for at most half a minute, including the replay that follows. */
const waitsAtMostMs = 20_000

interface RoundsOptions extends ReplayOptions {
  terminalId: string
  journal: ChangeJournal
  /** Whether a till's computer is known to be off, so that there is no need to wait for it. */
  isOff?(till: string): boolean
  /** This process's last view of the cluster before the rollback. Undefined if the process started afterwards. */
  before(): { watched: number; running: readonly string[] } | undefined
}

/**
 * A till's part in a recovery. In a *round*, the tills upload the changes that the cluster is missing, and one till
 * replays them. The first round follows the restore. If a till joins later with more changes, it starts another round.
 * @returns a function that takes the next step, and whose result says when to reread the restore epoch
 */
export function createRounds(options: RoundsOptions) {
  const { connection, replica, terminalId, journal, before, clock, log } = options
  let waiting: { eraId: string; since: number } | undefined
  /** Counted the same way as in the restore preview. */
  const cameBack = new Set<string>()

  async function afterHandingIn(reading: EpochReading, restoreEpoch: RestoreEpoch): Promise<RestoreEpoch> {
    const { changes, isNews } = await lackedBy(connection, restoreEpoch, journal)
    const handedIn = [...restoreEpoch.handedIn, terminalId]
    if (!restoreEpoch.round)
      return isNews
        ? { ...restoreEpoch, handedIn: [], round: { expected: [] } }
        : { ...restoreEpoch, handedIn }
    await handIn(connection, reading, changes)
    const expected = restoreEpoch.outcome
      ? []
      : [...new Set([...restoreEpoch.round.expected, ...(before()?.running ?? [])])]
    return { ...restoreEpoch, handedIn, round: { ...restoreEpoch.round, expected } }
  }

  function isWaiting({ eraId, handedIn, round, outcome }: RestoreEpoch): boolean {
    if (waiting?.eraId !== eraId) waiting = { eraId, since: performance.now() }
    const waitedMs = performance.now() - waiting.since
    const { presences, terminals } = replica.state
    const mayRun = outcome || waitedMs > showsItselfMs ? [] : [...terminals.values()]
    const awaited = [
      ...presences.keys(),
      ...(round?.expected ?? []),
      ...mayRun.flatMap(till => (till.hostedBy ? [] : till.terminalId)),
    ]
    return (
      waitedMs < waitsAtMostMs && awaited.some(till => !handedIn.includes(till) && !options.isOff?.(till))
    )
  }

  async function finish(reading: EpochReading & { era: RestoreEpoch }): Promise<void> {
    const allSequences = await readAllSequences(connection)
    if (
      !(await replay(options, reading, record =>
        cameBack.add(laterOf({ ledgers: allSequences }, record).thing),
      ))
    )
      return
    const { round: _over, ...restoreEpoch } = reading.era
    const outcome = { at: instantOf(clock), changes: (restoreEpoch.outcome?.changes ?? 0) + cameBack.size }
    // The sales journals go further back, and requesting them reveals which tills are off.
    const asking = restoreEpoch.outcome ? undefined : await askToCompare(connection, terminalId)
    await writeRestoreEpoch(connection, reading, { ...restoreEpoch, outcome }, asking)
    log.warn(
      { 'event.action': 'changes-replayed', count: cameBack.size },
      'the tills have compared their journals with the cluster',
    )
  }

  return async function step(reading: EpochReading): Promise<'now' | 'soon' | 'never'> {
    const { era: restoreEpoch } = reading
    const write = (next: RestoreEpoch | undefined) =>
      writeRestoreEpoch(connection, reading, next).then(() => 'now' as const)
    // A 0.10.0 till would keep selling during a round.
    const keepsJournals = reaches(replica.state, formatVersions.changes)
    if (!restoreEpoch) return keepsJournals ? write(firstRestoreEpoch(reading)) : 'never'
    if (reading.wentBack)
      return write(
        keepsJournals
          ? await nextRestoreEpoch(connection, restoreEpoch, reading, before()?.watched)
          : undefined,
      )
    if (owesJournal(restoreEpoch, terminalId)) return write(await afterHandingIn(reading, restoreEpoch))
    const { round } = restoreEpoch
    if (!round) {
      waiting = undefined
      cameBack.clear()
      return 'never'
    }
    if (round.replayer === terminalId) return finish({ ...reading, era: restoreEpoch }).then(() => 'now')
    if (round.replayer ? replica.state.presences.has(round.replayer) : isWaiting(restoreEpoch)) return 'soon'
    // Without its own presence key, this till would be mistaken for a dead replayer.
    if (!replica.state.presences.has(terminalId)) return 'soon'
    return write({ ...restoreEpoch, round: { ...round, replayer: terminalId } })
  }
}
