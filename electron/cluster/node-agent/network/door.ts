import { once } from 'node:events'
import { connect, createServer, type TLSSocket } from 'node:tls'
import { z } from 'zod'
import { readLine } from '../../../platform/processes/lines'
import { handshakeTimeout, keepConnections } from '../../etcd/gateway/connections'
import { type Identity, idOf } from '../record'

/** Distinguishes a computer from its clone. `upMs` is the uptime of the process. */
export const run = z.object({ runId: z.string(), upMs: z.number() })
export type AgentRun = z.infer<typeof run>

/** Identifies a port on the other computer's node. `token` identifies the generation. */
export const way = z.object({ side: z.enum(['client', 'peer']), token: z.string() })
export type AgentRoute = z.infer<typeof way>

/** The first line of each connection states its purpose. */
const opening = z.discriminatedUnion('is', [
  run.extend({ is: z.literal('link') }),
  way.extend({ is: z.literal('tunnel'), runId: z.string() }),
  z.object({ is: z.literal('called-back'), ticket: z.string(), runId: z.string() }),
  z.object({
    is: z.literal('join'),
    secret: z.string(),
    host: z.string().max(300),
    etcd: z.string().optional(),
    /** Whether the caller's own node agent is running. If so, an existing link with the same key does not indicate a clone. */
    isRunning: z.boolean(),
  }),
])
export type AgentHandshake = z.infer<typeof opening>

/** A connection to another computer, which has proved that it holds the key with this `id`. */
export interface Met {
  socket: TLSSocket
  id: string
}

/** There is no certificate authority. Each side checks the other's fingerprint against its roster. */
const shown = ({ certificate, key }: Identity) =>
  ({ cert: certificate, key, rejectUnauthorized: false, minVersion: 'TLSv1.3' }) as const

/** @throws if there is no response from that address */
export async function knock(identity: Identity, host: string, port: number, withinMs = 3_000): Promise<Met> {
  const socket = connect({ host, port, ...shown(identity) }).on('error', () => {})
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(withinMs) })
    return { socket: socket.setNoDelay(true), id: idOf(socket.getPeerCertificate()) }
  } catch (error) {
    socket.destroy()
    throw error
  }
}

/**
 * Listens on the single port through which other computers reach this one.
 * @returns a function that stops listening, leaving existing connections open.
 */
export async function openDoor(options: {
  identity: Identity
  host: string
  port: number
  isKnown(id: string): boolean
  onOpening(met: Met, opening: AgentHandshake): Promise<void> | void
}): Promise<() => void> {
  const { identity, host, port, isKnown, onOpening } = options
  const server = createServer({ ...shown(identity), requestCert: true, handshakeTimeout })
  const { welcome } = keepConnections(server)
  server.on('secureConnection', async socket => {
    socket.setNoDelay(true).on('error', () => {})
    try {
      const id = idOf(socket.getPeerCertificate())
      if (isKnown(id)) welcome(socket)
      await onOpening({ socket, id }, opening.parse(await readLine(socket, handshakeTimeout)))
    } catch {
      socket.destroy()
    }
  })
  await once(server.listen({ host, port, exclusive: true }), 'listening')
  return () => void server.close()
}
