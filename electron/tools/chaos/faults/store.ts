import { setTimeout as pause } from 'node:timers/promises'
import { patiently } from '../patiently'
import type { ChaosFault } from './fault'
import { compactNow, junkKey, makeRoom, withAdmin } from './room'

const junkBytes = 1_000_000

/** Faults in the store. */
export const storeFaults: readonly ChaosFault[] = [
  {
    // Compacts while every till's watch is disconnected, so the missed revisions are gone when the watches reconnect.
    name: 'compacted past every cursor',
    async run(arena) {
      const { cluster, terminals, strike, random } = arena
      strike()
      for (const { proxies } of terminals) for (const proxy of proxies) proxy.refuse()
      for (const { proxies } of terminals) for (const proxy of proxies) proxy.cut()
      await pause(300)
      // An unrelated write, so that the watches have something to miss.
      await patiently(() =>
        withAdmin(cluster.endpoints[0] ?? '', admin => admin.put(junkKey).value('').exec()),
      )
      await compactNow(arena)
      await pause(random.below(1_000))
      for (const { proxies } of terminals) for (const proxy of proxies) await proxy.resume()
    },
  },
  {
    name: 'no space left',
    async run(arena) {
      const { cluster, strike } = arena
      const junk = Buffer.alloc(junkBytes, 'x')
      strike()
      await withAdmin(cluster.endpoints[0] ?? '', async admin => {
        for (let n = 0; n * junkBytes < 2 * cluster.quotaBytes; n++) {
          const full = await admin
            .put(junkKey)
            .value(junk)
            .exec()
            .then(
              () => false,
              (error: unknown) => /space/.test(String(error)),
            )
          if (full) return
        }
      })
      await pause(1_500)
      await makeRoom(arena)
    },
  },
]
