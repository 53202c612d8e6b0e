import { once } from 'node:events'
import { createServer as createWebServer, get, type RequestListener } from 'node:http'
import { connect } from 'node:net'
import { createServer, type TLSSocket } from 'node:tls'
import type { KeyPair } from '../certificates'
import { bodyOf } from './body'
import { handshakeTimeout, keepConnections } from './connections'
import { type InviterAnswer, type InviterQuestion, inviterPath, inviterQuestion, keptBackMs } from './inviter'

export interface GatewayOptions {
  /** Of this computer, in figures. */
  address: string
  /** One for each node that there may ever be, so that a till goes on with another one when a node dies. */
  ports: readonly number[]
  /** What this computer shows, its authority behind it. */
  certificate: KeyPair
  /** Who vouches for those that come. */
  authority: string
  /** Where the nodes listen now. */
  nodes(): readonly string[]
  /** @param fingerprint the SHA-256 of the certificate that somebody shows */
  mayEnter(fingerprint: string): boolean
  /** Told of each certificate that somebody was let in with. */
  onEnter(fingerprint: string): void
  /** Tells a till how it stands; undefined where it is not let in any more. */
  inviterAnswer(fingerprint: string, question: InviterQuestion): Promise<InviterAnswer | undefined>
}

/** Longer than an answer is kept back. */
const webIdleMs = 2 * keptBackMs

/**
 * The way from the local network to nodes that listen to their own computer alone. It ends the encryption and looks at who
 * comes; what is said it passes on as it is.
 */
export interface Gateway {
  /** Those that lead to a node now. */
  readonly ports: readonly number[]
  /** Listens for as many nodes as there are by now. @throws when a port is taken */
  followNodes(): Promise<void>
  /** Ends every connection of whoever may not enter any more. */
  cutOffUninvited(): void
  close(): Promise<void>
}

/** @throws when this computer has no such address now, or a port is taken */
export async function openGateway(options: GatewayOptions): Promise<Gateway> {
  const { address, ports, certificate, authority, nodes, mayEnter, onEnter } = options
  const inside = new Map<TLSSocket, string>()

  const enter = (socket: TLSSocket, at: number) => {
    socket.on('error', () => socket.destroy())
    const fingerprint = socket.getPeerX509Certificate()?.fingerprint256
    // With fewer nodes than before, several ports lead to one of them.
    const node = nodes()[at % nodes().length]
    if (fingerprint === undefined || node === undefined) return void socket.destroy()
    const { hostname: host, port } = new URL(node)
    if (socket.alpnProtocol !== 'h2') {
      // Whoever was shut out is told so here, and nothing else.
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
    // Where a node was the last time, tills have yet to be told that there is none.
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
    // Such as a key that is none: a till sends a whole one.
    response.writeHead(400, { connection: 'close' }).end()
  }
}

/** A node's measurements and its version. On the web it answers only to whoever calls it by the name of its own computer. */
const webSideOf =
  (node: { host: string; port: string }): RequestListener =>
  ({ url: path }, response) => {
    const asked = get({ ...node, path, agent: false }, answer => {
      response.writeHead(answer.statusCode ?? 502)
      answer.pipe(response)
    })
    asked.once('error', () => response.destroy())
  }
