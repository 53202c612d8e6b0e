import type { PrinterStatus } from './answers'
import { type PrinterStatusPoller, askEveryMs } from './asking'
import type { Conversation } from './conversation'
import { PrinterFailure } from './line'

/** Why a job waits. `slow`: the printer gives no reason, and confirms nothing. Only the system calls a printer `stopped` or `off`. */
export type Delay = NonNullable<PrinterStatus['problem']> | 'slow' | 'stopped' | 'off'

export interface PrintJob {
  /** Each renders one piece of paper, for the printer's model as far as it is known. */
  pieces: readonly ((model: string | undefined) => Promise<Uint8Array>)[]
  /** The pieces depend on the model, so the printer is asked for it. */
  needsModel: boolean
  signal: AbortSignal
  /** Called before the first byte of a piece leaves. A piece must not be sent unless this has recorded it. */
  sending?(piece: number): Promise<void>
  /** So many pieces are out of the printer, as far as can be known. */
  printed?(pieces: number): void
  /** Called with the reason while the job waits, and without one when it goes on. */
  delayed(delay: Delay | undefined): void
}

/** How long a printer may confirm nothing, without giving a reason. */
export const usualPatience = {
  /** Then it is called slow. */
  slowMs: 3_000,
  /** Then it gets the rest of its job anyway, and the next job begins. */
  giveUpMs: 10_000,
  /** The same for a printer that fell silent during the job. It may be waiting for paper with a full buffer. */
  silentMs: 120_000,
}
export type PrinterTimeouts = typeof usualPatience

/** How many pieces may be unconfirmed at once. Only these are in doubt after a failure. */
const onTheWay = 2
/** How long a silent printer is given to hang up or to protest, as a web server does after its first line. */
const protestMs = 300

/**
 * Prints the pieces of a job one after another, and waits for the printer during a roll change. A piece is out when
 * the printer confirms its mark. If it confirms no marks, it must report no problem afterwards; if it says nothing at
 * all, it must take the bytes.
 * @throws PrinterFailure; the signal's reason when that aborts
 */
export async function printOn(talk: Conversation, asking: PrinterStatusPoller, job: PrintJob, patience: PrinterTimeouts) {
  const { known } = talk
  const { signal } = job
  await getReady(talk, asking, job)
  if (known.hasLeftovers) await talk.passLeftovers(patience.slowMs, signal)
  const markedBefore = talk.marked
  let sent = 0
  let presumed = 0
  const out = () => Math.max(presumed, talk.confirmed - markedBefore)

  /** Waits until so many pieces are out. @returns false when the patience has run out */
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

/** Waits until the printer has paper and is closed. At its first job, finds out what it can do. */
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
