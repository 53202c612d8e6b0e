/**
 * Writes one backup and exits. This is a separate process because a hung disk blocks the thread that writes to it. The
 * application has only four threads for all its files, including the sales journal.
 */

import { join } from 'node:path'
import { requireRoom } from '../../cluster/etcd/backup/room'
import { saveSnapshot } from '../../cluster/etcd/backup/snapshot-file'
import { connect } from '../../cluster/etcd/connection'
import type { Connection } from '../../cluster/etcd/model'
import { log, workFor } from '../../platform/processes/within'
import { listBackups, openFolder } from './folder'
import { requireMounted } from './mount-point'
import { problemOf } from './problem'
import type { BackupToSave, FromSaver } from './saver-process'
import { whileAnswering } from './while-answering'

const tell = workFor<BackupToSave, FromSaver>(
  backup =>
    void save(backup).then(
      bytes => tell({ bytes }),
      error => tell({ problem: problemOf(error) }),
    ),
  async () => {},
)

async function save({ folder, mountPoint, name, taker, access, patienceMs }: BackupToSave): Promise<number> {
  const connection = connect({ ...access, seed: `backup-${process.pid}`, log })
  try {
    return await whileAnswering(folder, patienceMs, async ({ forFolder, forCluster }) => {
      await requireMounted(mountPoint)
      await openFolder(folder, taker)
      // Estimate the size from the last backup, with room for growth.
      const last = (await listBackups(folder)).find(({ ownerId }) => ownerId === taker.ownerId)
      await requireRoom(folder, 2 * (last?.bytes ?? 0))
      const cluster: Pick<Connection, 'snapshot'> = {
        async *snapshot() {
          // By now every attempt has opened its file, so no attempt can write to the wrong disk.
          await requireMounted(mountPoint)
          forCluster()
          for await (const part of connection.snapshot()) {
            forFolder()
            yield part
            forCluster()
          }
          forFolder()
        },
      }
      let told = -1
      return await saveSnapshot(cluster, join(folder, name), (done, total) => {
        const percent = Math.floor((100 * done) / total)
        if (percent > told) tell({ share: percent / 100 })
        told = percent
      })
    })
  } finally {
    connection.close()
  }
}
