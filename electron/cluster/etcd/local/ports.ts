import { randomInt } from 'node:crypto'
import { createServer, type Server } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { coded } from '#shared/languages/coded'
import { platform } from '../../../platform/os'
import { LocalClusterFailure } from './failure'
import { markPort } from './port-marks'

/** The nodes listen on loopback only. */
export const loopback = '127.0.0.1'

/** This range lies below the ports that Linux, macOS and Windows use for outgoing connections. */
const portsFrom = 20_000
const portsTo = 32_767

/**
 * @param ownPorts ports to exclude, even if nothing is currently listening on them
 * @returns distinct ports that were free a moment ago and have not been allocated recently
 */
export async function drawPorts(count: number, ownPorts: readonly number[] = []): Promise<number[]> {
  const held = new Map<number, Server>()
  while (held.size < count) {
    const port = randomInt(portsFrom, portsTo)
    const isNew = !held.has(port) && !ownPorts.includes(port) && (await markPort(port))
    const server = isNew && (await holdPort(port))
    if (server) held.set(port, server)
  }
  await Promise.all([...held.values()].map(release))
  return [...held.keys()]
}

/** After a node is killed, the kernel may need a moment to release its ports, even though no process holds them. */
const portsFreeWithinMs = 3_000

/** @throws LocalClusterFailure `port-taken`, naming the process that holds a port */
export async function refuseTakenPorts(ports: readonly number[]): Promise<void> {
  const giveUpAt = performance.now() + portsFreeWithinMs
  for (;;) {
    const port = await findTakenPort(ports)
    if (port === undefined) return
    const holder = await platform.processes.portHolder(port)
    if (holder === 'unknown' && performance.now() < giveUpAt) {
      await delay(50)
      continue
    }
    throw new LocalClusterFailure(
      'port-taken',
      coded.cluster.portTaken(port, holder === 'unknown' ? coded.cluster.anotherProgram() : nameOf(holder)),
    )
  }
}

const nameOf = ({ pid, name }: { pid: number; name?: string | undefined }) =>
  name ? `${name} (process ${pid})` : `process ${pid}`

/** @returns the first of these ports that is in use, or undefined if all are free. */
async function findTakenPort(ports: readonly number[]): Promise<number | undefined> {
  const servers = await Promise.all(ports.map(holdPort))
  await Promise.all(servers.map(server => server && release(server)))
  return ports.find((_, index) => servers[index] === undefined)
}

function holdPort(port: number): Promise<Server | undefined> {
  return new Promise(resolve => {
    const server = createServer()
    server.once('error', () => resolve(undefined))
    server.listen({ port, host: loopback, exclusive: true }, () => resolve(server))
  })
}

function release(server: Server): Promise<void> {
  return new Promise(resolve => server.close(() => resolve()))
}
