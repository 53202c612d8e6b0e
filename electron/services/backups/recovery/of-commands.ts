import { setTimeout as pause } from 'node:timers/promises'
import type { Connection } from '../../../cluster/etcd/model'
import type { RestoreEpoch } from '../../../data/keyspace'
import type { Log } from '../../../platform/logging/log'
import { changeOf } from '../changes/change'
import { openChangeJournal } from '../changes/journal'
import { noting } from '../changes/noting'
import { gated } from './gate'
import { nextRestoreEpoch, readRestoreEpoch, writeRestoreEpoch } from './restore-epoch'

/** How long a command's first write waits for tills that are recovering changes. */
const waitsAtMostMs = 30_000

/**
 * A connection that journals a command's writes, since there might be no till running. If the cluster was restored and no
 * till has seen it yet, the connection first starts the new restore epoch. That way, the command's writes count as made
 * after the restore.
 * @param ownDir undefined on a computer without a till
 */
export function journaledCommand(connection: Connection, ownDir: string | undefined, log: Log) {
  const journal = ownDir === undefined ? undefined : openChangeJournal(ownDir, 'command', log)
  let restoreEpoch: RestoreEpoch | undefined
  let looked: Promise<void> | undefined

  async function look(): Promise<void> {
    for (const giveUpAt = performance.now() + waitsAtMostMs; ; ) {
      const reading = await readRestoreEpoch(connection)
      restoreEpoch = reading.era
      if (restoreEpoch && reading.wentBack)
        await writeRestoreEpoch(
          connection,
          reading,
          await nextRestoreEpoch(connection, restoreEpoch, reading),
        )
      else if (restoreEpoch?.round && restoreEpoch.handedIn.length > 0 && performance.now() < giveUpAt)
        await pause(200)
      else return
    }
  }

  const noted = noting(
    connection,
    () => restoreEpoch,
    (within, revision, written) => {
      const change = changeOf(within, revision, new Date().toISOString(), written)
      if (change) journal?.note(change)
    },
  )
  return {
    connection: gated(noted, {
      isClosed: () => false,
      async pass(call) {
        if (call === 'read') return
        looked ??= look().catch((error: unknown) => {
          looked = undefined
          throw error
        })
        await looked
      },
    }),
    close: async () => journal?.close(),
  }
}
