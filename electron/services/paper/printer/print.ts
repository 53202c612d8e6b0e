import type { PrinterStatus } from './answers'
import { askEveryMs, type PrinterStatusPoller } from './asking'
import type { Conversation } from './conversation'
import { PrinterFailure } from './line'

/** `slow` means that the printer gives no reason and confirms nothing. Only system printers can be `stopped` or `off`. */
export type Delay = NonNullable<PrinterStatus['problem']> | 'slow' | 'stopped' | 'off'

export interface PrintJob {
  /** Each function renders one piece of paper, for the printer's model if known. */
  pieces: readonly ((model: string | undefined) => Promise<Uint8Array>)[]
  /** Whether the pieces depend on the printer's model. If so, the model must be requested from the printer. */
  needsModel: boolean
  signal: AbortSignal
  /** Called before the first byte of a piece is sent. The piece must not be sent until this callback has recorded it. */
  sending?(piece: number): Promise<void>
  /** Called with the number of pieces printed so far, as far as can be determined. */
  printed?(pieces: number): void
  /** Called with the reason while the job is waiting, and with undefined when it resumes. */
  delayed(delay: Delay | undefined): void
}

/** Timeouts for a printer that stops confirming without giving a reason. */
export const usualPatience = {
  /** After this, the printer is reported as slow. */
  slowMs: 3_000,
  /** After this, the rest of the job is sent anyway and the next job starts. */
  giveUpMs: 10_000,
  /** Like `giveUpMs`, for a printer that stopped responding during the job. It may be out of paper with a full buffer. */
  silentMs: 120_000,
}
export type PrinterTimeouts = typeof usualPatience

/** The maximum number of unconfirmed pieces at a time. After a failure, only these pieces have an unknown outcome. */
const onTheWay = 2
/** How long to wait for a silent device to disconnect or send an error, as a web server does after the first line. */
const protestMs = 300

/**
 * Prints a job's pieces in order, and waits during a roll change. A piece counts as printed when the printer confirms its
 * mark. If the printer does not support marks, it only has to report no problem afterwards. If it never responds at all,
 * it only has to accept the bytes.
 * @throws PrinterFailure; the signal's reason if it aborts
 */
export async function printOn(
  talk: Conversation,
  asking: PrinterStatusPoller,
  job: PrintJob,
  patience: PrinterTimeouts,
) {
  const { known } = talk
  const { signal } = job
  await getReady(talk, asking, job)
  if (known.hasLeftovers) await talk.passLeftovers(patience.slowMs, signal)
  const markedBefore = talk.marked
  let sent = 0
  let presumed = 0
  const out = () => Math.max(presumed, talk.confirmed - markedBefore)

  /** Waits until this many pieces have been printed. @returns false on timeout */
  const untilOut = async (pieces: number): Promise<boolean> => {
    let since = performance.now()
    while (out() < pieces && (known.confirms || known.tellsStatus)) {
      const before = out()
      const hasMoved = await talk.until(() => out() > before, askEveryMs, signal)
      const status = hasMoved ? {} : await asking.next(talk, signal)
      if (status && !status.problem && !known.confirms) presumed = sent
      if (status?.problem || out() > before) since = performance.now()
      const waitedMs = performance.now() - since
      job.printed?.(out())
      job.delayed(status?.problem ?? (waitedMs >= patience.slowMs ? 'slow' : undefined))
      if (waitedMs >= (!status && talk.hasAnswered ? patience.silentMs : patience.giveUpMs)) return false
    }
    return true
  }

  let keepsUp = true
  try {
    for (const piece of job.pieces) {
      const bytes = await piece(known.model)
      await talk.pause(0, signal)
      job.printed?.(out())
      await job.sending?.(sent)
      sent++
      await talk.sendMarked(bytes, signal)
      keepsUp &&= await untilOut(sent - onTheWay + 1)
    }
    if (talk.isTwoWay && !known.confirms && !known.tellsStatus) await talk.pause(protestMs, signal)
    if (!(keepsUp && (await untilOut(sent))) && out() < sent) throw new PrinterFailure('unconfirmed')
    presumed = sent
  } finally {
    if (signal.aborted && known.confirms && talk.confirmed < talk.marked) known.hasLeftovers = true
    job.printed?.(out())
  }
}

/** Waits until the printer has paper and its cover is closed. On the first job, also detects its capabilities. */
async function getReady(talk: Conversation, asking: PrinterStatusPoller, job: PrintJob): Promise<void> {
  let status = await asking.recent(talk)
  while (status?.problem) {
    job.delayed(status.problem)
    status = await asking.next(talk, job.signal)
  }
  job.delayed(undefined)
  if (talk.known.confirms === undefined) await talk.tryMark()
  const hasAnswered = talk.known.confirms || talk.known.tellsStatus
  if (job.needsModel && hasAnswered && talk.known.model === undefined) await talk.askModel()
}
