import type { DirectAddress } from '#shared/paper/printer'
import { createAnswerReader, type PrinterResponse, type PrinterStatus, statusOf } from './answers'
import { mark, modelQuestion, type PrinterStatusQuery, statusQuestions } from './commands'
import { openLine, type PrinterConnection, PrinterFailure } from './line'

/** What the till has learned about a printer. A missing field is not known yet. */
export interface PrinterTraits {
  /** The printer responds to status requests, so it supports real-time commands. */
  tellsStatus?: boolean
  /** The printer confirms marks. */
  confirms?: boolean
  /** Empty if the printer does not report its model. */
  model?: string
  paperLow?: boolean
  /** A job was abandoned while the printer still had pieces of it. Their confirmations may arrive on a later connection. */
  hasLeftovers?: boolean
}

/** The time allowed for an idle printer to respond. */
const answerWithinMs = 700

/** One connection to a printer. Sends commands, matches responses to them, and records the findings in `known`. */
export class Conversation {
  /** How many marks were sent, and how many of them the printer has confirmed. */
  marked = 0
  confirmed = 0
  hasAnswered = false
  /** How many commands or pieces the printer has not accepted yet. */
  unsent = 0
  /** The error that made the connection unusable. Every method that waits throws it. */
  failure: PrinterFailure | undefined
  readonly known: PrinterTraits
  #line!: PrinterConnection
  #read = createAnswerReader()
  #statusByte: number | undefined
  #awaitsModel = false
  #modelsTold = 0
  readonly #waiting = new Set<() => void>()

  private constructor(known: PrinterTraits) {
    this.known = known
  }

  /** @throws PrinterFailure */
  static async open(address: DirectAddress, known: PrinterTraits): Promise<Conversation> {
    const talk = new Conversation(known)
    talk.#line = await openLine(address, {
      heard: packet => talk.#hear(talk.#read(packet)),
      broke: failure => talk.#fail(failure),
    })
    if (!talk.isTwoWay) Object.assign(known, { tellsStatus: false, confirms: false })
    return talk
  }

  get isTwoWay(): boolean {
    return this.#line.isTwoWay
  }

  /** Resolves when the bytes have left this computer. */
  async send(bytes: Uint8Array, signal?: AbortSignal): Promise<void> {
    let hasLeft = false
    this.#post(bytes, () => {
      hasLeft = true
    })
    await this.until(() => hasLeft, Number.POSITIVE_INFINITY, signal)
  }

  /** Sends a piece of paper followed by a mark. */
  sendMarked(bytes: Uint8Array, signal?: AbortSignal): Promise<void> {
    this.marked++
    return this.send(this.isTwoWay ? Buffer.concat([bytes, mark]) : bytes, signal)
  }

  /** @returns undefined if the printer does not respond. Does not wait for a printer that has never responded. */
  async askStatus(question: PrinterStatusQuery): Promise<PrinterStatus | undefined> {
    if (!this.isTwoWay) return undefined
    this.#statusByte = undefined
    this.#post(statusQuestions[question])
    await this.until(
      () => this.#statusByte !== undefined,
      this.known.tellsStatus === false ? 0 : answerWithinMs,
    )
    this.known.tellsStatus ??= false
    return this.#statusByte === undefined ? undefined : statusOf(question, this.#statusByte)
  }

  /** Sends a mark on its own. A confirmation shows that the printer supports marks, and whether its paper is low. */
  async tryMark(): Promise<void> {
    await this.sendMarked(new Uint8Array())
    await this.until(() => this.confirmed === this.marked, answerWithinMs)
    this.known.confirms ??= false
  }

  async askModel(): Promise<void> {
    this.#awaitsModel = true
    this.#post(modelQuestion)
    await this.until(() => this.known.model !== undefined, answerWithinMs)
    this.#awaitsModel = false
    if (this.known.model !== undefined) return
    this.known.model = ''
    this.#read = createAnswerReader()
  }

  /**
   * Drains confirmations left over from an earlier connection by requesting the printer's model. The printer responds
   * only after printing everything sent earlier. If it does not respond, this waits for `ms`.
   */
  async passLeftovers(ms: number, signal: AbortSignal): Promise<void> {
    const before = this.#modelsTold
    this.#awaitsModel = true
    this.#post(modelQuestion)
    const hasTold = await this.until(() => this.#modelsTold > before, ms, signal)
    this.#awaitsModel = false
    if (!hasTold) this.#read = createAnswerReader()
    this.known.hasLeftovers = false
  }

  /** Waits up to `ms` for the printer's responses to make a condition true. @returns whether it is true */
  async until(isSo: () => boolean, ms: number, signal?: AbortSignal): Promise<boolean> {
    const endAt = performance.now() + ms
    for (;;) {
      signal?.throwIfAborted()
      if (isSo()) return true
      if (this.failure) throw this.failure
      const leftMs = endAt - performance.now()
      if (leftMs <= 0) return false
      await this.#change(leftMs, signal)
    }
  }

  /** Waits `ms`, unless the connection fails first. */
  async pause(ms: number, signal?: AbortSignal): Promise<void> {
    await this.until(() => false, ms, signal)
  }

  close(): Promise<void> {
    return this.#line.close()
  }

  #post(bytes: Uint8Array, onLeft?: () => void): void {
    if (this.failure) return
    this.unsent++
    this.#line.send(bytes).then(
      () => {
        this.unsent--
        onLeft?.()
        this.#wake()
      },
      (cause: unknown) => this.#fail(new PrinterFailure('off', cause)),
    )
  }

  #hear(answers: readonly PrinterResponse[]): void {
    if (this.failure) return
    // Many text characters look like valid responses, so ignore the whole packet if it contains garbage.
    if (!answers.some(({ is }) => is === 'rubbish')) for (const answer of answers) this.#take(answer)
    // A printer that reports its model in a non-standard format is still a printer.
    else if (!this.#awaitsModel) this.#fail(new PrinterFailure('no-printer'))
    this.#wake()
  }

  #take(answer: PrinterResponse): void {
    if (answer.is === 'model') {
      this.known.model = answer.name
      this.#modelsTold++
    } else if (answer.is === 'status') {
      this.#statusByte = answer.byte
      this.known.tellsStatus = true
      this.hasAnswered = true
    } else if (answer.is === 'confirmation' && this.confirmed < this.marked) {
      this.confirmed++
      this.known.confirms = true
      this.known.paperLow = answer.paperLow
      this.hasAnswered = true
    }
  }

  #fail(failure: PrinterFailure): void {
    this.failure ??= failure
    this.#wake()
  }

  #wake(): void {
    for (const wake of [...this.#waiting]) wake()
  }

  /** Resolves at the next packet, failure or abort, or after `ms`. */
  #change(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise(resolve => {
      const wake = () => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', wake)
        this.#waiting.delete(wake)
        resolve()
      }
      // One more turn of the event loop picks up a response that arrived while the till was busy.
      const timer = Number.isFinite(ms) ? setTimeout(() => setImmediate(wake), Math.ceil(ms)) : undefined
      signal?.addEventListener('abort', wake)
      this.#waiting.add(wake)
    })
  }
}
