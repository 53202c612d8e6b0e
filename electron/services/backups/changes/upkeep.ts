import { type BackgroundJob, backgroundJob } from '../../../cluster/background-job'
import { keptIn } from '../../../cluster/data-folder'
import { ClusterFailure } from '../../../cluster/etcd/model'
import { restoreEpochIn, settingOf } from '../../../data/replica'
import { trustedNowMs } from '../../../terminal/trusted-date'
import type { Uses } from '../../../terminal/uses'
import { afterErasures } from '../../customers'
import { keptForMs } from '../rotation'
import { forgottenIn, withoutForgotten } from './forgetting'
import type { ChangeJournal } from './journal'
import type { RevisionWitness } from './witness'

interface UpkeepOptions extends Uses<'connection' | 'replica' | 'clock' | 'log'> {
  ownDir: string
  journal: ChangeJournal
  witness: RevisionWitness
}

/** Removes erased people from the change journal, and drops changes that are in every retained backup. */
export function journalUpkeep(options: UpkeepOptions): BackgroundJob[] {
  const { replica, ownDir, journal, witness } = options
  return [
    afterErasures(options, keptIn(ownDir).erasedFrom('changes'), async revision => {
      const restoreEpoch = restoreEpochIn(replica.state)
      if (!restoreEpoch) return
      if (witness.watched < revision)
        throw new ClusterFailure('unavailable', 'The journal is still catching up')
      const forgotten = await forgottenIn(options, restoreEpoch, journal.lines())
      await journal.rewrite(line => withoutForgotten(line, forgotten))
    }),
    backgroundJob(options, {
      name: 'journal-age',
      does: 'remove old days from the change journal',
      everyMs: 3_600_000,
      atOnce: true,
      async work() {
        const oldestAt = settingOf(replica.state, 'backup')?.oldestAt
        const nowMs = trustedNowMs(options)
        if (oldestAt === undefined || nowMs === undefined) return
        // Another till, or a command, may have taken an older backup.
        const neededFrom = Math.min(Date.parse(oldestAt), nowMs - keptForMs)
        await journal.dropBefore(new Date(neededFrom).toISOString())
      },
    }),
  ]
}
