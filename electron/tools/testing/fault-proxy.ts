import { once } from 'node:events'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { drawPorts } from '../../cluster/etcd/local/ports'

/** `requests`: from the client to the server; `answers`: the other way. */
export type TrafficDirection = 'requests' | 'answers'

export interface FaultProxy extends AsyncDisposable {
  /** The address that clients use instead of the target, in the same format: `http://127.0.0.1:port`. */
  readonly address: string
  /** Drops all open connections. New ones are still accepted. */
  cut(): void
  /** Buffers all bytes instead of forwarding them, until `resume`. */
  stall(...directions: TrafficDirection[]): void
  /** Stalls requests, starting with the first bytes that match. Resolves when the stall begins. */
  stallAt(text: RegExp): Promise<void>
  /** Refuses new connections. Open ones are unaffected. */
  refuse(): void
  /** Forwards requests, but drops every response until `resume`. */
  dropNextAnswer(): void
  /** Delays responses by this long, preserving their order. */
  delayAnswers(ms: number): void
  /** Clears all faults. A connection that lost bytes is closed, since the rest of its stream would be unparseable. */
  resume(): Promise<void>
  close(): Promise<void>
}

interface SocketPair {
  client: Socket
  target: Socket
  lostBytes: boolean
  /** Delayed responses, oldest first. */
  delayed: Buffer[]
}

/** A TCP proxy on loopback that injects faults on demand. */
export async function startFaultProxy(target: string): Promise<FaultProxy> {
  const { hostname, port: targetPort, protocol } = new URL(target)
  const pairs = new Set<SocketPair>()
  const stalled = new Set<TrafficDirection>()
  let dropping = false
  let delayMs = 0
  let awaited: { text: RegExp; resolve(): void } | undefined

  const accept = (client: Socket) => {
    const pair: SocketPair = {
      client,
      target: connect(Number(targetPort), hostname),
      lostBytes: false,
      delayed: [],
    }
    pairs.add(pair)
    const end = () => {
      pairs.delete(pair)
      client.destroy()
      pair.target.destroy()
    }
    for (const socket of [client, pair.target]) {
      socket.setNoDelay(true)
      // Broken connections are expected here: when one side closes, the proxy closes the other.
      socket.on('error', end)
      socket.on('close', end)
    }
    client.on('data', bytes => {
      if (!awaited?.text.test(bytes.toString('latin1'))) return pass(client, pair.target, bytes)
      proxy.stall('requests')
      client.unshift(bytes)
      awaited.resolve()
    })
    pair.target.on('data', bytes => {
      if (dropping) pair.lostBytes = true
      else if (delayMs > 0 || pair.delayed.length > 0) passLater(pair, bytes)
      else pass(pair.target, client, bytes)
    })
    hold(pair)
  }

  const pass = (from: Socket, to: Socket, bytes: Buffer) => {
    if (to.destroyed || to.write(bytes)) return
    from.pause()
    to.once('drain', () => from.resume())
  }

  /** Each timer forwards the oldest bytes, so that order is preserved when the delay changes. */
  const passLater = ({ client, target: server, delayed }: SocketPair, bytes: Buffer) => {
    delayed.push(bytes)
    setTimeout(() => {
      const oldest = delayed.shift()
      if (oldest) pass(server, client, oldest)
    }, delayMs)
  }

  const hold = ({ client, target: server }: SocketPair) => {
    if (stalled.has('requests')) client.pause()
    else client.resume()
    if (stalled.has('answers')) server.pause()
    else server.resume()
  }

  // Avoid an ephemeral port, which the system could assign to an outgoing connection while the proxy is not listening.
  const [port = 0] = await drawPorts(1)
  let server = await listen(accept, port)
  const cut = (chosen: (pair: SocketPair) => boolean = () => true) => {
    for (const pair of [...pairs].filter(chosen)) {
      // Do not reset a socket that is already half-closed. Node would leak its handle, and the process would never exit.
      if (pair.client.writableEnded) pair.client.destroy()
      else pair.client.resetAndDestroy()
      pair.target.destroy()
    }
  }

  const proxy: FaultProxy = {
    address: `${protocol}//127.0.0.1:${port}`,
    cut: () => cut(),
    stall(...directions) {
      for (const direction of directions.length > 0 ? directions : (['requests', 'answers'] as const))
        stalled.add(direction)
      for (const pair of pairs) hold(pair)
    },
    stallAt: text =>
      new Promise(resolve => {
        awaited = { text, resolve }
      }),
    refuse: () => void server.close(),
    dropNextAnswer() {
      dropping = true
    },
    delayAnswers(ms) {
      delayMs = ms
    },
    async resume() {
      dropping = false
      delayMs = 0
      awaited = undefined
      stalled.clear()
      cut(pair => pair.lostBytes)
      for (const pair of pairs) hold(pair)
      if (!server.listening) server = await listen(accept, port)
    },
    async close() {
      server.close()
      cut()
    },
    [Symbol.asyncDispose]: () => proxy.close(),
  }
  return proxy
}

async function listen(accept: (client: Socket) => void, port: number): Promise<Server> {
  const server = createServer(accept)
  server.listen(port, '127.0.0.1')
  await once(server, 'listening')
  return server
}
