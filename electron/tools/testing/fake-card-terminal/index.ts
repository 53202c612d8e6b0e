import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { createBooks } from './books'
import { type Behaviour, type CardScenario, converse } from './conversation'

export { deviceId } from './books'

/** A fake ZVT card terminal on loopback. It approves payments unless a test specifies otherwise. */
export async function startFakeCardTerminal(make: Partial<Behaviour> = {}) {
  const usual = {
    password: '123456',
    currency: '0978',
    isBusy: false,
    registersInMs: 0,
    statusByte: '00',
    repeats: true,
    printsBlocks: true,
  }
  const behaviour: Behaviour = { ...usual, ...make }
  const books = createBooks()
  const sockets = new Set<Socket>()
  const planned: CardScenario[] = []
  const faults: unknown[] = []
  let waiting = (_: CardScenario) => {}
  let onWaiting = () => {}

  const askForCard = () =>
    new Promise<CardScenario>(resolve => {
      const happens = planned.shift() ?? 'approves'
      if (happens !== 'waits') return resolve(happens)
      waiting = resolve
      onWaiting()
    })
  const server = createServer({ noDelay: true }, socket => {
    sockets.add(socket.on('error', () => {}).on('close', () => sockets.delete(socket)))
    converse(socket, { books, behaviour, askForCard }).catch((fault: unknown) => {
      // If the error has a code, the till has merely closed the connection.
      if (!Object(fault).code) faults.push(fault)
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo

  return {
    /** The settings that a till needs to connect to this card terminal. */
    settings: {
      protocol: 'zvt' as const,
      host: '127.0.0.1',
      port,
      password: usual.password,
      printsAtTill: true,
    },
    behaviour,
    books,
    /** Queues the outcomes for the next cards, in order. */
    plan: (...happenings: CardScenario[]) => void planned.push(...happenings),
    /** Pauses the next card payment. Once the terminal asks for the card, resolves to a function that sets the outcome. */
    nextCard: () =>
      new Promise<(happens: CardScenario) => void>(resolve => {
        planned.push('waits')
        onWaiting = () => resolve(waiting)
      }),
    /** @throws if a till has violated the protocol */
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy()
      await new Promise(resolve => server.close(resolve))
      if (faults.length > 0) throw faults[0]
    },
  }
}
export type FakeCardTerminal = Awaited<ReturnType<typeof startFakeCardTerminal>>
