import type { PrinterStatus } from './answers'
import type { PrinterStatusQuery } from './commands'
import type { Conversation } from './conversation'

/** A little over a second, so that the network cannot bring two questions closer together than one. */
export const askEveryMs = 1_100

/**
 * Asks one printer for its status, at most once a second over all jobs and connections. Callers within that second
 * share the answer, which is undefined if the printer gave none.
 */
export interface PrinterStatusPoller {
  /** The answer of this second; asks if there is none. */
  recent(talk: Conversation): Promise<PrinterStatus | undefined>
  /** Waits until the printer may be asked again, and asks. */
  next(talk: Conversation, signal?: AbortSignal, question?: PrinterStatusQuery): Promise<PrinterStatus | undefined>
  /** Drops the last answer, because the printer has failed since. */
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
