import { once } from 'node:events'
import { connect } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import type { DirectAddress } from '#shared/paper/printer'
import { platform } from '../../../platform/os'

/** An open connection to a printer. */
export interface PrinterConnection {
  /** Whether the printer can respond. Ports are write-only. */
  readonly isTwoWay: boolean
  /** Sends `bytes` in one piece, after everything sent before. Resolves when they have left this computer. */
  send(bytes: Uint8Array): Promise<void>
  /** Closes the connection once all data has been sent. */
  close(): Promise<void>
}

export interface LineListener {
  heard(packet: Uint8Array): void
  broke(failure: PrinterFailure): void
}

/**
 * `off`: nothing responds at the printer's address, or the printer disconnected.
 * `no-printer`: the device at that address is not a receipt printer.
 * `unconfirmed`: the printer received a whole job but stopped confirming it.
 * `gone`: the system no longer lists the printer.
 * `refused`: the system rejected the job.
 * `needs-desktop`: only the desktop application can reach this system printer.
 */
export class PrinterFailure extends Error {
  override readonly name = 'PrinterFailure'
  readonly problem: 'off' | 'no-printer' | 'unconfirmed' | 'gone' | 'refused' | 'needs-desktop'

  constructor(problem: PrinterFailure['problem'], cause?: unknown) {
    super(`the printer failed: ${problem}`, { cause })
    this.problem = problem
  }
}

/** A printer on the local network answers within milliseconds. */
const connectWithinMs = 3_000
/** How long a new connection waits for the printer to close the previous one. */
const closeWithinMs = 300
/** A connection that the printer does not close is dropped after this long. */
const dropAfterMs = 2_000

/** @throws PrinterFailure */
export async function openLine(address: DirectAddress, listener: LineListener): Promise<PrinterConnection> {
  try {
    return await (address.kind === 'network' ? networkLine(address, listener) : deviceLine(address.path))
  } catch (cause) {
    throw new PrinterFailure('off', cause)
  }
}

async function networkLine(
  { host, port }: { host: string; port: number },
  listener: LineListener,
): Promise<PrinterConnection> {
  const socket = connect({ host, port, noDelay: true, timeout: connectWithinMs })
  socket.on('timeout', () => socket.destroy(new Error('no answer')))
  await once(socket, 'connect')
  socket.setTimeout(0).setKeepAlive(true, 5_000)
  socket.on('data', listener.heard)
  socket.on('error', cause => listener.broke(new PrinterFailure('off', cause)))
  socket.on('close', () => listener.broke(new PrinterFailure('off')))
  const closed = new Promise<void>(resolve => socket.once('close', () => resolve()))
  return {
    isTwoWay: true,
    send: bytes =>
      new Promise((sent, failed) => socket.write(bytes, error => (error ? failed(error) : sent()))),
    close() {
      socket.setTimeout(dropAfterMs).end()
      return Promise.race([closed, pause(closeWithinMs)])
    },
  }
}

async function deviceLine(path: string): Promise<PrinterConnection> {
  const port = await platform.printers.openPort(path)
  // Serialise writes, so that the drawer pulse never lands inside an image.
  let written = Promise.resolve()
  return {
    isTwoWay: false,
    send(bytes) {
      written = written.then(() => port.write(bytes))
      return written
    },
    close: () => Promise.race([written.finally(() => port.close()).catch(() => {}), pause(closeWithinMs)]),
  }
}
