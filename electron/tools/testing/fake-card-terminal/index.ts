import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { createBooks } from './books'
import { type Behaviour, converse, type CardScenario } from './conversation'

export { deviceId } from './books'

/** A card terminal on loopback that speaks ZVT. Its customers approve, unless a test says otherwise. */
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
      // An error with a code is that of a connection which the till has ended.
      if (!Object(fault).code) faults.push(fault)
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo

  return {
    /** What a till needs to reach it. */
    settings: {
      protocol: 'zvt' as const,
      host: '127.0.0.1',
      port,
      password: usual.password,
      printsAtTill: true,
    },
    behaviour,
    books,
    /** Says what happens with the next cards, in this order. */
    plan: (...happenings: CardScenario[]) => void planned.push(...happenings),
    /** Lets the next card wait. Resolves, once the terminal asks for it, to a function that says what happens then. */
    nextCard: () =>
      new Promise<(happens: CardScenario) => void>(resolve => {
        planned.push('waits')
        onWaiting = () => resolve(waiting)
      }),
    /** @throws if a till has broken the protocol */
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy()
      await new Promise(resolve => server.close(resolve))
      if (faults.length > 0) throw faults[0]
    },
  }
}
export type FakeCardTerminal = Awaited<ReturnType<typeof startFakeCardTerminal>>
