import type { KeyValueChange as KeyChange, KeyWrite } from '../../../cluster/etcd/model'
import { byRevision, oldestKept, watchOnce } from '../../../cluster/etcd/watch'
import { keyspace, type RestoreEpoch, restoreEpochKey } from '../../../data/keyspace'
import { instantOf } from '../../../platform/clock'
import type { Uses } from '../../../terminal/uses'
import { changeOf, type JournalledWrite } from './change'
import type { ChangeJournal, ChangeJournalLine } from './journal'
import { isOurMark } from './noting'

/** How much of a restore epoch a till has seen. If a cluster is missing any of this, it has been rolled back. */
export interface WitnessedRevision extends Pick<ChangeJournalLine, 'eraId' | 'past' | 'revision'> {
  /** A till's last audit record. Audit records are never changed or deleted. */
  record?: JournalledWrite | undefined
}

/**
 * Writes every till's changes to this till's journal, so that a sale survives the loss of the computer that made it. A
 * lost response or a crash leaves no gap, because the watch resumes where the journal ends.
 */
export interface RevisionWitness {
  readonly seen: WitnessedRevision | undefined
  /** The watch has delivered all revisions up to this one. */
  readonly watched: number
  /** While the watch is connected, the cluster cannot have been replaced. */
  readonly isLive: boolean
  note(restoreEpoch: RestoreEpoch, revision: number, written: readonly KeyWrite[]): void
  /** Starts watching this restore epoch, if it is not already being watched. @param newest the cluster's revision */
  follow(restoreEpoch: RestoreEpoch, newest: number): Promise<void>
  stop(): void
}

interface WitnessOptions extends Uses<'connection' | 'clock'> {
  journal: ChangeJournal
  /** Called when the watch ends or the restore epoch's key changes. */
  onDoubt(): void
}

export async function openWitness({
  connection,
  clock,
  journal,
  onDoubt,
}: WitnessOptions): Promise<RevisionWitness> {
  let seen: WitnessedRevision | undefined
  let watched = { eraId: '', revision: 0 }
  let watch: { ending: AbortController; isLive: boolean } | undefined
  let avoid: string | undefined

  function see({ eraId, past, revision, writes }: ChangeJournalLine): void {
    const before = seen?.eraId === eraId ? seen : undefined
    if (before && before.revision > revision) return
    const record = writes.findLast(({ key, value }) => value && /^audit:T\d/.test(key))
    seen = { eraId, past, revision, record: record ?? before?.record }
  }
  for await (const line of journal.lastLines()) {
    see(line)
    watched = { eraId: line.eraId, revision: line.watched ?? 0 }
  }

  function note(restoreEpoch: RestoreEpoch, revision: number, written: readonly KeyWrite[]): void {
    const change = changeOf(restoreEpoch, revision, instantOf(clock), written)
    if (!change) return
    see(change)
    journal.note({ ...change, watched: watched.eraId === restoreEpoch.eraId ? watched.revision : undefined })
  }

  function stop(): void {
    watch?.ending.abort()
    watch = undefined
  }

  function take(restoreEpoch: RestoreEpoch, all: readonly KeyChange[]): void {
    for (const [revision, changes] of byRevision(all)) {
      if (revision <= watched.revision) continue
      const written = changes.map(one => ({
        key: one.key,
        former: one.former,
        now: 'kv' in one ? one.kv : undefined,
      }))
      const ofRestoreEpoch = written.find(({ key }) => key === restoreEpochKey)
      const next = ofRestoreEpoch?.now && keyspace.era.decode(ofRestoreEpoch.now.value)
      if (ofRestoreEpoch && !(next?.ok && next.value.eraId === restoreEpoch.eraId)) stop()
      if (ofRestoreEpoch) onDoubt()
      if (!watch) return
      watched.revision = revision
      if (written.some(({ key, now }) => now && isOurMark(key))) note(restoreEpoch, revision, written)
    }
  }

  return {
    get seen() {
      return seen
    },
    get watched() {
      return watched.revision
    },
    get isLive() {
      return watch?.isLive ?? false
    },
    note,
    stop,
    async follow(restoreEpoch, newest) {
      const { eraId, clusterId } = restoreEpoch
      if (watch && watched.eraId === eraId) return
      stop()
      const wanted = Math.max(restoreEpoch.from, watched.eraId === eraId ? watched.revision : 0)
      watched = { eraId, revision: await oldestKept(connection, wanted, newest) }
      const own = { ending: new AbortController(), isLive: false }
      watch = own
      void watchOnce({
        connection,
        clusterId,
        avoid,
        prefix: '',
        withFormer: true,
        signal: own.ending.signal,
        cursor: () => watched.revision + 1,
        onOpen() {},
        onResponse({ changes }) {
          own.isLive = true
          take(restoreEpoch, changes)
        },
      })
        .catch(() => undefined)
        .then(ended => {
          if (watch !== own) return
          watch = undefined
          avoid = ended?.endpoint
          onDoubt()
        })
    },
  }
}
