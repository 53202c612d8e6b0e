import { connect } from 'node:net'
import type { CardProblem } from '#shared/cards/card-terminal'

/** One message ("APDU"): two control bytes, the length, and the data. There is no other framing over TCP. */
export interface ZvtMessage {
  control: number
  data: Buffer
}

/** The connection is closed or unusable. */
export class LineFailure extends Error {
  override readonly name = 'LineFailure'
  constructor(readonly why: Extract<CardProblem, 'unreachable' | 'silent' | 'not-a-terminal'>) {
    super(`card terminal: ${why}`)
  }
}

/** A connection to a card terminal. */
export interface ZvtConnection {
  send(control: number, data?: readonly number[]): void
  /** @throws LineFailure */
  next(withinMs: number): Promise<ZvtMessage>
  /** Shortens the timeout of the pending `next` call. */
  hurry(withinMs: number): void
  close(): void
}

/** The possible first bytes of a message from a terminal. */
const classes = [0x04, 0x06, 0x80, 0x84]
/** In the length position, this value means that a two-byte little-endian length follows. */
const longLength = 0xff

/** Starts connecting. A failure surfaces on the first call to `next`. @param closing closes the connection */
export function openLine(
  { host, port }: { host: string; port: number },
  closing: AbortSignal,
): ZvtConnection {
  const socket = connect({ host, port, noDelay: true })
  let received = Buffer.alloc(0)
  let failure: LineFailure | undefined
  let timer: NodeJS.Timeout | undefined
  let wake = () => {}

  const fail = (why: LineFailure['why']) => {
    failure ??= new LineFailure(why)
    socket.destroy()
    wake()
  }
  const broken = () => fail('unreachable')
  const hurry = (withinMs: number) => {
    clearTimeout(timer)
    timer = setTimeout(() => fail(socket.connecting ? 'unreachable' : 'silent'), withinMs).unref()
  }
  const take = (): ZvtMessage | undefined => {
    const [first, , short = 0] = received
    if (first !== undefined && !classes.includes(first)) throw new LineFailure('not-a-terminal')
    const start = short === longLength ? 5 : 3
    if (received.length < start) return undefined
    const end = start + (short === longLength ? received.readUInt16LE(3) : short)
    if (received.length < end) return undefined
    const message = { control: received.readUInt16BE(0), data: received.subarray(start, end) }
    received = received.subarray(end)
    return message
  }

  socket.on('error', broken).on('close', broken)
  socket.on('data', (bytes: Buffer) => {
    received = Buffer.concat([received, bytes])
    wake()
  })
  closing.addEventListener('abort', broken)
  if (closing.aborted) broken()

  return {
    hurry,
    send: (control, data = []) => void socket.write(Buffer.of(control >> 8, control, data.length, ...data)),
    async next(withinMs) {
      hurry(withinMs)
      for (let message = take(); ; message = take()) {
        if (message) {
          clearTimeout(timer)
          return message
        }
        if (failure) throw failure
        await new Promise<void>(resolve => {
          wake = resolve
        })
      }
    },
    close() {
      clearTimeout(timer)
      closing.removeEventListener('abort', broken)
      socket.destroySoon()
    },
  }
}
