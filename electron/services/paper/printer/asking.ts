import type { PrinterStatus } from './answers'
import type { PrinterStatusQuery } from './commands'
import type { Conversation } from './conversation'

/** A little over a second, so that network jitter cannot bring two requests less than a second apart. */
export const askEveryMs = 1_100

/**
 * Requests a printer's status at most once a second, across all jobs and connections. Callers within that second share
 * the response, which is undefined if the printer did not respond.
 */
export interface PrinterStatusPoller {
  /** Returns the response from the last second, or requests a new one. */
  recent(talk: Conversation): Promise<PrinterStatus | undefined>
  /** Waits until the next request is allowed, then sends it. */
  next(
    talk: Conversation,
    signal?: AbortSignal,
    question?: PrinterStatusQuery,
  ): Promise<PrinterStatus | undefined>
  /** Discards the last response after a printer failure. */
  forget(): void
}

export function createAsking(): PrinterStatusPoller {
  let askedAt = Number.NEGATIVE_INFINITY
  let answer: Promise<PrinterStatus | undefined> | undefined
  const dueInMs = () => askedAt + askEveryMs - performance.now()

  const next: PrinterStatusPoller['next'] = async (talk, signal, question = 'stop') => {
    if (!talk.isTwoWay) return undefined
    await talk.pause(dueInMs(), signal)
    if (dueInMs() > 0) return recent(talk)
    askedAt = performance.now()
    answer = talk.askStatus(question)
    return answer
  }
  const recent: PrinterStatusPoller['recent'] = talk => (answer && dueInMs() > 0 ? answer : next(talk))

  return {
    recent,
    next,
    forget() {
      answer = undefined
    },
  }
}
