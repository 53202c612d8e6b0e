import { once } from 'node:events'
import { cp, readFile, rm } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { portsOf } from '../../electron/cluster/etcd/local/cluster-file'
import type { ClusterFile } from '../../electron/cluster/etcd/local/cluster-shape'
import { loopback } from '../../electron/cluster/etcd/local/ports'
import { type DataDir, temporaryDataDir } from './till'

/**
 * A data folder that is populated once and then copied, which is much faster than populating it again. A node's data
 * includes its ports and a till's record includes its path, so only one copy can exist at a time, always at the same
 * path.
 */
export interface FilledFolder {
  /** Returns a fresh copy, or undefined while the previous copy is in use. */
  lend(): Promise<DataDir | undefined>
  remove(): Promise<void>
}

/** @param fill starts a till in the folder, and stops it once the folder is populated */
export function filledFolder(fill: (dataDir: string) => Promise<void>): FilledFolder {
  let made: Awaited<ReturnType<typeof make>> | undefined
  let freePorts: (() => Promise<void>) | undefined
  let isLent = false

  async function make() {
    const home = await temporaryDataDir()
    const [dataDir, original] = [join(home.dataDir, 'till'), join(home.dataDir, 'original')]
    await fill(dataDir)
    await cp(dataDir, original, { recursive: true })
    const cluster: ClusterFile = JSON.parse(await readFile(join(dataDir, 'cluster.json'), 'utf8'))
    return { home, dataDir, original, ports: portsOf(cluster) }
  }

  return {
    async lend() {
      if (isLent) return undefined
      made ??= await make()
      isLent = true
      const { dataDir, original, ports } = made
      await rm(dataDir, { recursive: true, force: true, maxRetries: 5 })
      await cp(original, dataDir, { recursive: true })
      await freePorts?.()
      return {
        dataDir,
        async remove() {
          freePorts = await hold(ports)
          isLent = false
        },
      }
    },
    async remove() {
      await freePorts?.()
      await made?.home.remove()
    },
  }
}

/** Listens on the ports so that no other worker's cluster picks them. @returns a function that releases them */
async function hold(ports: number[]): Promise<() => Promise<void>> {
  const servers = ports.map(port => createServer(socket => socket.destroy()).listen(port, loopback))
  // A killed till's node may still hold a port, but will have released it before the next copy is made.
  await Promise.allSettled(servers.map(server => once(server, 'listening')))
  return async () => {
    for (const server of servers.splice(0)) await new Promise(resolve => server.close(resolve))
  }
}
