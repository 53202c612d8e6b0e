import { Etcd3 } from 'etcd3'
import { patiently } from '../patiently'
import type { ChaosEnvironment } from './fault'

/** Without a deadline, a member that has no leader may never answer. */
const answerMs = 5_000
export const junkKey = 'campaign-junk'

/** Provides a bare client for operations that the application never performs on a cluster. */
export async function withAdmin<T>(endpoint: string, work: (admin: Etcd3) => Promise<T>): Promise<T> {
  const admin = new Etcd3({
    hosts: endpoint,
    defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + answerMs }),
  })
  try {
    return await work(admin)
  } finally {
    admin.close()
  }
}

/** Drops every revision except the newest, once the observer has seen them all. */
export async function compactNow({ cluster, observer }: ChaosEnvironment): Promise<void> {
  await patiently(async () => {
    const { revision } = await cluster.direct.range('', '\0', { limit: 1 })
    await observer.reached(revision)
    await cluster.direct.compact(revision).catch((error: unknown) => {
      if (!/has been compacted/.test(String(error))) throw error
    })
  })
}

/**
 * Frees space on every member. Each member raises its own alarm when it applies the write that fills its store. The
 * cluster therefore has room only once every member has dropped the compacted data, which happens after the compaction
 * call returns.
 */
export async function makeRoom(arena: ChaosEnvironment): Promise<void> {
  const { cluster } = arena
  const roomyBytes = cluster.quotaBytes / 2
  const [some = ''] = cluster.endpoints
  await patiently(() => withAdmin(some, admin => admin.delete().key(junkKey).exec()))
  await compactNow(arena)
  for (const endpoint of cluster.endpoints)
    await patiently(() =>
      withAdmin(endpoint, async admin => {
        // The in-use size is unreliable: it may stay high until the next write, and a full store accepts no writes.
        await admin.maintenance.defragment()
        const { dbSize } = await admin.maintenance.status()
        if (Number(dbSize) > roomyBytes) throw new Error(`${endpoint} has no room: ${dbSize} bytes`)
      }),
    )
  await patiently(() =>
    withAdmin(some, async admin => {
      const { alarms } = await admin.maintenance.alarm({ action: 'Get' })
      for (const { memberID } of alarms)
        await admin.maintenance.alarm({ action: 'Deactivate', memberID, alarm: 'Nospace' })
      // A member's alarm may still be on its way.
      if (alarms.length > 0) throw new Error('A member said that it is full')
      await admin.put(junkKey).value('').exec()
    }),
  )
}
