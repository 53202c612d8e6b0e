import { once } from 'node:events'
import { createServer as createWebServer, get, type RequestListener } from 'node:http'
import { connect } from 'node:net'
import { createServer, type TLSSocket } from 'node:tls'
import type { KeyPair } from '../certificates'
import { bodyOf } from './body'
import { handshakeTimeout, keepConnections } from './connections'
import { type InviterAnswer, type InviterQuestion, inviterPath, inviterQuestion, keptBackMs } from './inviter'

export interface GatewayOptions {
  /** An IP address of this computer. */
  address: string
  /** One port for each possible node, so that a till can switch to another node when one dies. */
  ports: readonly number[]
  /** This computer's certificate, followed by the certificate of its authority. */
  certificate: KeyPair
  /** The authority that signs the tills' certificates. */
  authority: string
  /** The nodes' current endpoints. */
  nodes(): readonly string[]
  /** @param fingerprint the SHA-256 of the client's certificate */
  mayEnter(fingerprint: string): boolean
  /** Called with the fingerprint of each admitted client. */
  onEnter(fingerprint: string): void
  /** Answers a till's poll. Returns undefined if the till is no longer admitted. */
  inviterAnswer(fingerprint: string, question: InviterQuestion): Promise<InviterAnswer | undefined>
}

/** Longer than the long-poll timeout. */
const webIdleMs = 2 * keptBackMs

/** Terminates TLS from the local network, checks the client's certificate, and forwards traffic to the loopback-only nodes. */
export interface Gateway {
  /** The ports that currently forward to a node. */
  readonly ports: readonly number[]
  /** Listens on one port for each current node. @throws if a port is in use */
  followNodes(): Promise<void>
  /** Closes all connections from tills that are no longer admitted. */
  cutOffUninvited(): void
  close(): Promise<void>
}

/** @throws if this computer does not currently have `address`, or a port is in use */
export async function openGateway(options: GatewayOptions): Promise<Gateway> {
  const { address, ports, certificate, authority, nodes, mayEnter, onEnter } = options
  const inside = new Map<TLSSocket, string>()

  const enter = (socket: TLSSocket, at: number) => {
    socket.on('error', () => socket.destroy())
    const fingerprint = socket.getPeerX509Certificate()?.fingerprint256
    // If there are fewer nodes than before, several ports forward to the same node.
    const node = nodes()[at % nodes().length]
    if (fingerprint === undefined || node === undefined) return void socket.destroy()
    const { hostname: host, port } = new URL(node)
    if (socket.alpnProtocol !== 'h2') {
      // If a till's access was revoked, this tells it so. It gets no other response.
      const fromNode = webSideOf({ host, port })
      const answer: RequestListener = (message, response) => {
        if (message.url === inviterPath) void answerTill(options, fingerprint, message, response)
        else if (mayEnter(fingerprint)) fromNode(message, response)
        else response.writeHead(403).end()
      }
      socket.setTimeout(webIdleMs, () => socket.destroy())
      return void createWebServer(answer).emit('connection', socket)
    }
    if (!mayEnter(fingerprint)) return void socket.destroy()
    onEnter(fingerprint)
    inside.set(socket, fingerprint)
    socket.once('close', () => inside.delete(socket))
    const way = connect({ host, port: Number(port), noDelay: true })
    socket.setNoDelay(true)
    way.once('error', () => socket.destroy())
    socket.once('close', () => way.destroy())
    socket.pipe(way).pipe(socket)
  }

  const shown = { cert: certificate.certificate, key: certificate.key, ca: authority }
  const demands = {
    requestCert: true,
    rejectUnauthorized: true,
    minVersion: 'TLSv1.3',
    handshakeTimeout,
  } as const
  const doors: ReturnType<typeof keepConnections>[] = []
  const openDoor = async (at: number) => {
    const server = createServer({ ...shown, ...demands, ALPNProtocols: ['h2', 'http/1.1'] })
    const door = keepConnections(server)
    server.on('secureConnection', socket => {
      door.welcome(socket)
      enter(socket, at)
    })
    try {
      await once(server.listen({ port: ports[at], host: address, exclusive: true }), 'listening')
    } catch (error) {
      await door.close()
      throw error
    }
    doors.push(door)
  }
  const closeFrom = (at: number) => Promise.all(doors.splice(at).map(door => door.close()))

  let nodesBefore = 0
  const followNodes = async () => {
    const count = Math.min(nodes().length, ports.length)
    // Keep a removed node's port open until the next call, because the tills have not seen the removal yet.
    await closeFrom(Math.max(count, nodesBefore))
    nodesBefore = count
    while (doors.length < count) await openDoor(doors.length)
  }
  try {
    await followNodes()
  } catch (error) {
    await closeFrom(0)
    throw error
  }
  return {
    get ports() {
      return ports.slice(0, Math.min(doors.length, nodes().length))
    },
    followNodes,
    cutOffUninvited() {
      for (const [socket, fingerprint] of inside) if (!mayEnter(fingerprint)) socket.destroy()
    },
    async close() {
      await closeFrom(0)
    },
  }
}

async function answerTill(
  { inviterAnswer }: GatewayOptions,
  fingerprint: string,
  ...[message, response]: Parameters<RequestListener>
) {
  try {
    const answer = await inviterAnswer(fingerprint, inviterQuestion.parse(await bodyOf(message)))
    response.writeHead(answer ? 200 : 403, { 'content-type': 'application/json', connection: 'close' })
    response.end(JSON.stringify(answer ?? {}))
  } catch {
    // The request was bad, for example because its key is invalid. A real till never sends such a request.
    response.writeHead(400, { connection: 'close' }).end()
  }
}

/** Forwards requests for a node's metrics and version. The node only accepts its own address as the HTTP host. */
const webSideOf =
  (node: { host: string; port: string }): RequestListener =>
  ({ url: path }, response) => {
    const asked = get({ ...node, path, agent: false }, answer => {
      response.writeHead(answer.statusCode ?? 502)
      answer.pipe(response)
    })
    asked.once('error', () => response.destroy())
  }
