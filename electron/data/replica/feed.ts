/** A reader's position when it lost its connection. */
export interface Resume {
  epoch: string
  revision: number
}

export type FeedItem<S, C> =
  | { kind: 'snapshot'; epoch: string; revision: number; value: S }
  | { kind: 'change'; revision: number; value: C }

/** How many changes a feed keeps, so that a page can catch up on just those that it missed while briefly disconnected. */
const remembered = 1_000
/** Older changes are dropped in batches, because each drop moves all the others. */
const droppedAtOnce = 100

/** How long after the last reader has left a page may still be reconnecting. */
const reconnectsWithinMs = 60_000

/** A reader this far behind gets one snapshot instead of everything it missed. */
const queueLimit = 2_000

interface FeedSubscriber<C> {
  queue: { revision: number; value: C }[]
  /** Set when changes are missing from the queue, so the reader needs a snapshot. */
  startOver: boolean
  wake: () => void
}

/**
 * Sends the current state to the screens, followed by every change and its revision. The feed's owner supplies `now` and
 * the changes. Revisions passed to `publish` never decrease.
 */
export class Feed<S, C> {
  readonly #readers = new Set<FeedSubscriber<C>>()
  #past: { revision: number; value: C }[] = []
  /** A reader at this revision or later can resume from `#past`. */
  #knownSince: number
  #lastLeftAtMs = Number.NEGATIVE_INFINITY

  constructor(private readonly now: () => { epoch: string; revision: number; value: S }) {
    this.#knownSince = now().revision
  }

  /** The value that a snapshot would contain now. */
  get current(): S {
    return this.now().value
  }

  get readerCount(): number {
    return this.#readers.size
  }

  /** Whether a page is reading, or may soon resume. If not, the owner can `skip` a change instead of calculating it. */
  get isWanted(): boolean {
    return this.#readers.size > 0 || performance.now() - this.#lastLeftAtMs < reconnectsWithinMs
  }

  /** Leaves out a change while the feed is not wanted. A page that resumes from before it gets a snapshot. */
  skip(revision: number): void {
    this.#past.length = 0
    this.#knownSince = revision
  }

  publish(revision: number, value: C): void {
    this.#past.push({ revision, value })
    // Trim only at revision boundaries, because a resuming reader has every change in the revision that it resumes from.
    if (this.#past.length >= remembered + droppedAtOnce)
      this.#knownSince = this.#past.splice(0, droppedAtOnce).at(-1)?.revision ?? this.#knownSince
    for (const reader of this.#readers) {
      if (reader.queue.length >= queueLimit) reader.startOver = true
      else reader.queue.push({ revision, value })
      reader.wake()
    }
  }

  /** Discards the remembered changes, and sends every reader a snapshot. */
  startOver(): void {
    this.#past = []
    this.#knownSince = this.now().revision
    for (const reader of this.#readers) {
      reader.startOver = true
      reader.wake()
    }
  }

  /** Ends when `signal` aborts or the reader stops iterating. */
  async *follow(
    resume: Resume | undefined,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<FeedItem<S, C>, void> {
    const reader: FeedSubscriber<C> = { queue: [], startOver: false, wake: () => {} }
    const stopped = () => signal?.aborted === true
    const wakeUp = () => reader.wake()
    const { epoch, revision } = this.now()
    if (
      resume &&
      resume.epoch === epoch &&
      resume.revision >= this.#knownSince &&
      resume.revision <= revision
    )
      reader.queue = this.#past.filter(change => change.revision > resume.revision)
    else reader.startOver = true
    this.#readers.add(reader)
    signal?.addEventListener('abort', wakeUp)
    try {
      while (!stopped()) {
        if (reader.startOver) {
          reader.queue = []
          reader.startOver = false
          yield { kind: 'snapshot', ...this.now() }
          continue
        }
        const next = reader.queue.shift()
        if (next) yield { kind: 'change', ...next }
        else
          await new Promise<void>(resolve => {
            reader.wake = resolve
            if (stopped()) resolve()
          })
      }
    } finally {
      this.#readers.delete(reader)
      this.#lastLeftAtMs = performance.now()
      signal?.removeEventListener('abort', wakeUp)
    }
  }
}
