import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { linesOf, readLine, sendLine } from './lines'

/*
 * Lets a process send commands to another process that uses the same data folder but is not its child. The address
 * consists of a loopback port and a token, and is stored in a file that only the folder's owner can read.
 */

type ControlCall = { call: number; order: string; input: unknown }
type ControlFailure = Pick<Refusal, 'code' | 'data'> | string
type ControlMessage<News> = { news: News } | { call: number; output?: unknown; failure?: ControlFailure }

/** Each command takes one JSON value and returns another. */
type OrdersOf<Orders> = { [Name in keyof Orders]: (input: never) => unknown }

export type ControlCaller<Orders extends OrdersOf<Orders>> = <Name extends keyof Orders & string>(
  order: Name,
  ...input: Parameters<Orders[Name]>
) => Promise<Awaited<ReturnType<Orders[Name]>>>

const tokenWithinMs = 5_000

/** @param onCallers called when a client connects or disconnects */
export async function serveOrders<Orders extends OrdersOf<Orders>>(orders: Orders, onCallers = () => {}) {
  const token = randomBytes(24).toString('hex')
  const callers = new Set<Socket>()
  let lastNews = ''

  async function answer(socket: Socket, { call, order, input }: ControlCall): Promise<void> {
    try {
      sendLine(socket, { call, output: await orders[order as keyof Orders](input as never) })
    } catch (error) {
      const failure = isRefusal(error) ? { code: error.code, data: error.data } : (error as Error).message
      sendLine(socket, { call, failure })
    }
  }
  const server = createServer({ noDelay: true }, async socket => {
    socket.on('error', () => {})
    if ((await readLine(socket, tokenWithinMs).catch(() => {})) !== token) return void socket.destroy()
    callers.add(socket)
    socket.write(lastNews)
    onCallers()
    for await (const line of linesOf(socket)) void answer(socket, line as ControlCall)
    callers.delete(socket)
    onCallers()
  })
  await once(server.listen({ port: 0, host: '127.0.0.1' }), 'listening')
  return {
    address: `tcp://${token}@127.0.0.1:${(server.address() as AddressInfo).port}`,
    callers: () => callers.size,
    /** Sends a value to all current and future clients, unless it is the same as the last one. */
    tell(news: unknown): void {
      const line = `${JSON.stringify({ news })}\n`
      if (line !== lastNews) for (const socket of callers) socket.write(line)
      lastNews = line
    },
    close(): void {
      server.close()
      for (const socket of callers) socket.destroySoon()
    },
  }
}

/** @throws if nothing is listening at the address */
export async function callAt<Orders extends OrdersOf<Orders>, News = never>(
  address: string,
  onNews?: (news: News) => void,
) {
  const { username: token, port } = new URL(address)
  const socket = connect({ host: '127.0.0.1', port: Number(port), noDelay: true }).on('error', () => {})
  await once(socket, 'connect')
  sendLine(socket, token)
  const waiting = new Map<number, (answer: { output?: unknown; failure?: ControlFailure }) => void>()
  const gone = { failure: 'The process ended before it answered.' }
  let calls = 0

  async function listen(): Promise<void> {
    for await (const said of linesOf(socket) as AsyncIterable<ControlMessage<News>>) {
      if ('news' in said) onNews?.(said.news)
      else waiting.get(said.call)?.(said)
    }
    for (const settle of waiting.values()) settle(gone)
  }
  const ask = (order: string, input?: unknown) =>
    new Promise((resolve, reject) => {
      if (socket.destroyed) return reject(new Error(gone.failure))
      const call = calls++
      waiting.set(call, ({ output, failure }) => {
        waiting.delete(call)
        if (failure === undefined) resolve(output)
        else
          reject(typeof failure === 'string' ? new Error(failure) : new Refusal(failure.code, failure.data))
      })
      sendLine(socket, { call, order, input })
    })
  return { ask: ask as ControlCaller<Orders>, closed: listen(), close: () => void socket.destroy() }
}
