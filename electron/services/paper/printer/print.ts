import { setTimeout as pause } from 'node:timers/promises'
import type { PrinterAddress } from '#shared/domain/printer'
import { drawerKick } from '../roll/papers'
import { type Line, openLine } from './line'
import { askPrinted, askStatus, isPrintedByte, isStatusByte, type PrinterStatus, statusOf } from './status'

/** A printer's status during a job. */
export type PrinterNews =
  | PrinterStatus
  /** The printer accepted a piece but has not confirmed printing it. */
  | { problem: 'slow'; paperLow: boolean }

export interface PrintHooks {
  /** Called before the first byte of a piece leaves. A piece must not be sent unless this has recorded it. */
  sending(piece: number): Promise<void>
  /** So many pieces are out of the printer, as far as can be known. */
  printed(pieces: number): void
  news(news: PrinterNews): void
}

/** How long to wait for a printer's first answer. A silent printer gets the job without status checks. */
const firstWordMs = 700
/** How often a printer that does not print is asked why. */
const askAgainMs = 1_000
/** A printer that confirms no piece for this long is reported as slow. */
const slowAfterMs = 3_000
/** How many pieces may be unconfirmed at once. Only these are in doubt after a failure. */
const onTheWay = 2

/**
 * Prints pieces of paper one after another on the printer at `address`. The drawer's kick is sent first. Waits for a
 * printer that answers, even during a roll change. If the printer never answers, sent pieces count as printed.
 * @throws PrinterOff when it is not there, or hangs up; the signal's reason when that aborts
 */
export async function printOn(
  address: PrinterAddress,
  job: { kick: boolean; pieces: readonly (() => Promise<Uint8Array>)[] },
  hooks: PrintHooks,
  signal: AbortSignal,
): Promise<void> {
  const line = await openLine(address)
  const hangUp = () => line.destroy()
  signal.addEventListener('abort', hangUp, { once: true })
  try {
    signal.throwIfAborted()
    if (job.kick) await line.send(drawerKick)
    if (job.pieces.length > 0) await printPieces(line, job.pieces, hooks, signal)
    await line.close()
    hooks.printed(job.pieces.length)
  } catch (error) {
    line.destroy()
    throw signal.aborted ? signal.reason : error
  } finally {
    signal.removeEventListener('abort', hangUp)
  }
}

/**
 * Queries the status of the printer at `address`.
 * @returns undefined if the printer is reachable but does not answer
 * @throws PrinterOff
 */
export async function askPrinter(address: PrinterAddress): Promise<PrinterStatus | undefined> {
  const line = await openLine(address)
  try {
    return line.answers ? await answerOf(listen(line)) : undefined
  } finally {
    line.destroy()
  }
}

async function printPieces(
  line: Line,
  pieces: readonly (() => Promise<Uint8Array>)[],
  hooks: PrintHooks,
  signal: AbortSignal,
): Promise<void> {
  const printer = listen(line)
  const answers = line.answers && (await untilWell(printer, hooks, signal))
  let sent = 0
  for (const piece of pieces) {
    const bytes = await piece()
    await hooks.sending(sent)
    sent++
    await line.send(answers ? Buffer.concat([bytes, askPrinted]) : bytes)
    if (answers) await untilPrinted(printer, sent - onTheWay + 1, hooks, signal)
    hooks.printed(answers ? printer.printed : 0)
  }
  if (answers) await untilPrinted(printer, sent, hooks, signal)
}

/** What a printer has said. */
interface Heard {
  printed: number
  status: PrinterStatus | undefined
  /** Requests the status; the answer is stored in `status`. */
  ask(): Promise<void>
  /** Resolves at the printer's next answer, or after `ms`. */
  word(ms: number): Promise<void>
}

function listen(line: Line): Heard {
  let wake = () => {}
  let offline: number | undefined
  const heard: Heard = {
    printed: 0,
    status: undefined,
    ask() {
      offline = undefined
      return line.send(askStatus)
    },
    word: ms =>
      Promise.race([
        new Promise<void>(resolve => {
          wake = resolve
        }),
        pause(ms),
        line.broken,
      ]),
  }
  line.onByte(byte => {
    if (isPrintedByte(byte)) heard.printed++
    else if (isStatusByte(byte)) {
      if (offline === undefined) offline = byte
      else {
        heard.status = statusOf(offline, byte)
        offline = undefined
      }
    }
    wake()
  })
  return heard
}

/** The printer's status; undefined if it does not answer. */
async function answerOf(printer: Heard): Promise<PrinterStatus | undefined> {
  printer.status = undefined
  await printer.ask()
  const giveUpAt = performance.now() + firstWordMs
  const left = () => giveUpAt - performance.now()
  while (printer.status === undefined && left() > 0) await printer.word(left())
  return printer.status
}

/** Waits until the printer has paper and is closed. @returns whether it answers at all */
async function untilWell(printer: Heard, hooks: PrintHooks, signal: AbortSignal): Promise<boolean> {
  for (;;) {
    signal.throwIfAborted()
    const status = await answerOf(printer)
    if (!status) return false
    hooks.news(status)
    if (!status.problem) return true
    await pause(askAgainMs, undefined, { signal })
  }
}

/** Waits until this many pieces are printed, and reports the printer's problems meanwhile. */
async function untilPrinted(
  printer: Heard,
  pieces: number,
  hooks: PrintHooks,
  signal: AbortSignal,
): Promise<void> {
  let since = performance.now()
  while (printer.printed < pieces) {
    signal.throwIfAborted()
    const before = printer.printed
    await printer.word(askAgainMs)
    if (printer.printed > before) {
      since = performance.now()
      hooks.printed(printer.printed)
      hooks.news({ paperLow: printer.status?.paperLow ?? false })
      continue
    }
    if (performance.now() - since < askAgainMs) continue
    await printer.ask()
    const { status } = printer
    if (status?.problem) hooks.news(status)
    else if (performance.now() - since >= slowAfterMs)
      hooks.news({ problem: 'slow', paperLow: status?.paperLow ?? false })
  }
}
