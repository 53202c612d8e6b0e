import { createServer, type Server } from 'node:net'
import type { NodeAgentDependencies } from '../parts'
import { entryOf } from '../rules/roster'
import type { AgentLinks } from './links'

/**
 * Exposes the other computers' nodes on this computer's loopback, so that etcd never sees an address that can change. A
 * port is open only while its link is up, so a call to an unreachable computer fails immediately.
 * @returns a function that opens and closes the ports
 */
export function forwarding({ memory, log }: NodeAgentDependencies, links: AgentLinks): () => void {
  const servers = new Map<number, Server>()
  const taken = new Set<number>()

  function open(port: number, id: string, side: 'client' | 'peer'): void {
    const server = createServer({ noDelay: true }, socket => {
      const link = links.all.get(id)
      if (link) link.carry(socket, side)
      else socket.destroy()
    })
    servers.set(port, server)
    server.listen({ port, host: '127.0.0.1', exclusive: true }).on('error', err => {
      servers.delete(port)
      // Another till on this machine may already be forwarding the port. If so, both tills use that port.
      if (!taken.has(port))
        log.warn({ 'event.action': 'port-not-forwarded', err }, `port ${port} is in use by another program`)
      taken.add(port)
    })
  }

  return () => {
    const { roll: roster } = memory.now
    const wanted = new Set<number>()
    for (const [id, { isLocal, word }] of links.all) {
      if (isLocal || word?.roll.generation.token !== roster.generation.token) continue
      for (const side of ['client', 'peer'] as const) {
        const port = entryOf(roster, id).ports[side]
        wanted.add(port)
        if (!servers.has(port)) open(port, id, side)
      }
    }
    for (const [port, server] of servers) if (!wanted.has(port) && servers.delete(port)) server.close()
  }
}
