import type { DirectAddress } from '#shared/paper/printer'
import { type PrinterResponse, createAnswerReader, type PrinterStatus, statusOf } from './answers'
import { mark, modelQuestion, type PrinterStatusQuery, statusQuestions } from './commands'
import { type PrinterConnection, openLine, PrinterFailure } from './line'

/** What the till has learned about a printer. A missing field has not been found out yet. */
export interface PrinterTraits {
  /** It answers status questions, so it knows real-time commands. */
  tellsStatus?: boolean
  /** It confirms marks. */
  confirms?: boolean
  /** Empty if the printer does not tell. */
  model?: string
  paperLow?: boolean
  /** A job was given up while the printer had pieces of it. Their confirmations may come on a later connection. */
  hasLeftovers?: boolean
}

/** How long a printer may take to answer while it has nothing to print. */
const answerWithinMs = 700

/** One connection to a printer: sends commands, matches the answers to them, and notes in `known` what they show. */
export class Conversation {
  /** How many marks were sent, and how many of them the printer has confirmed. */
  marked = 0
  confirmed = 0
  hasAnswered = false
  /** How many commands or pieces the printer has not taken yet. */
  unsent = 0
  /** Why the connection is of no more use. Every method that waits throws it. */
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

  /** Sends a piece of paper with a mark behind it. */
  sendMarked(bytes: Uint8Array, signal?: AbortSignal): Promise<void> {
    this.marked++
    return this.send(this.isTwoWay ? Buffer.concat([bytes, mark]) : bytes, signal)
  }

  /** @returns undefined if the printer does not answer. Nobody waits for a printer that has never answered. */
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

  /** Sends a mark without paper. Its confirmation tells that the printer confirms, and whether its paper is low. */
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
   * Lets the confirmations of an earlier connection pass. The printer tells its model only after it has printed
   * everything before that question; one that does not tell gets `ms`.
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

  /** Waits at most `ms` for something that the printer's answers make true. @returns whether it is true */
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
    // Many letters look like answers, so nothing counts of a packet with rubbish in it.
    if (!answers.some(({ is }) => is === 'rubbish')) for (const answer of answers) this.#take(answer)
    // A printer that tells its model in a form of its own is still a printer.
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
      // One more turn of the event loop reads an answer that came while the till was busy.
      const timer = Number.isFinite(ms) ? setTimeout(() => setImmediate(wake), Math.ceil(ms)) : undefined
      signal?.addEventListener('abort', wake)
      this.#waiting.add(wake)
    })
  }
}
