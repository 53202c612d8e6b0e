import type { ClusterEvent } from '#shared/cluster/contract'
import { type Clock, instantOf } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import type { PersistedValue } from '../../terminal/kept'

/** The diary as it is stored for the next start. */
export interface DiaryRecord {
  /** The newest first. */
  events: readonly ClusterEvent[]
  /** The last time this till was known to be running. */
  aliveAt: string
  isClosed: boolean
  /** The storage's limit when it was last known. */
  quotaBytes?: number | undefined
}

export interface DiaryOptions {
  diary: PersistedValue<DiaryRecord>
  clock: Clock
  log: Log
}

/** An event without its time and its position in the diary. */
export type Happened = Pick<
  ClusterEvent,
  'is' | 'node' | 'by' | 'closedTill' | 'lastedMs' | 'finding' | 'figure'
>

const eventsKept = 200
/** The next start can date a power cut to within this interval. */
const aliveEveryMs = 60_000

/** What happened to the cluster and to this till, over all its starts. */
export class Diary {
  #options: DiaryOptions
  #startedAt: string
  #events: readonly ClusterEvent[] = []
  /** Writes run one at a time, so that a hanging disk blocks only one. */
  #saved: Promise<void>
  #quotaBytes: number | undefined
  #stop = () => {}

  constructor(options: DiaryOptions) {
    this.#options = options
    this.#startedAt = instantOf(options.clock)
    this.#saved = options.diary.read().then(
      before => this.#goOn(before),
      () => this.#goOn(undefined),
    )
    this.#save()
    this.#stayAlive()
  }

  /** The newest first. */
  get events(): readonly ClusterEvent[] {
    return this.#events
  }

  note(happened: Happened): void {
    this.#add({ ...happened, at: instantOf(this.#options.clock) })
    this.#save()
  }

  /** Puts an event that this till learns of later in its place, unless the diary has it or does not go back so far. */
  noteOnce(event: Happened & { at: string }): void {
    this.#saved = this.#saved.then(() => {
      const place = this.#events.findIndex(({ at }) => at <= event.at)
      const isKnown = this.#events.some(({ is, at }) => is === event.is && at === event.at)
      if (place >= 0 && !isKnown) this.#add(event, place)
    })
    this.#save()
  }

  /** Notes the storage's limit if it has changed, also since the last start. */
  noteLimit(quotaBytes: number): void {
    this.#saved = this.#saved.then(() => {
      const before = this.#quotaBytes ?? quotaBytes
      this.#quotaBytes = quotaBytes
      if (before !== quotaBytes) this.note({ is: 'new-limit', figure: quotaBytes })
    })
  }

  /** Notes that the store is full, or has room again, unless the diary says so already. A stop may outlast a start. */
  noteFull(isFull: boolean, at: string): void {
    this.#saved = this.#saved.then(() => {
      const last = this.#events.find(({ is }) => is === 'store-full' || is === 'store-has-room')
      if (isFull === (last?.is === 'store-full')) return
      const lastedMs = Math.max(0, Date.parse(at) - Date.parse(last?.at ?? at))
      const place = Math.max(
        0,
        this.#events.findIndex(event => event.at <= at),
      )
      this.#add(isFull ? { is: 'store-full', at } : { is: 'store-has-room', at, lastedMs }, place)
      this.#save()
    })
  }

  async close(): Promise<void> {
    this.#stop()
    this.#add({ is: 'till-closed', at: instantOf(this.#options.clock) })
    this.#save(true)
    await this.#saved
  }

  #add(event: Happened & { at: string }, place = 0): void {
    const id = Math.max(0, ...this.#events.map(({ id }) => id)) + 1
    this.#events = this.#events.toSpliced(place, 0, { ...event, id }).slice(0, eventsKept)
  }

  /** Puts the stored events below the events since this start. */
  #goOn(before: DiaryRecord | undefined): void {
    const since = [...this.#events].reverse()
    this.#events = before?.events ?? []
    this.#quotaBytes = before?.quotaBytes
    if (before && !before.isClosed) this.#add({ is: 'till-cut-off', at: before.aliveAt })
    const lastOfRoom = this.#events.find(({ is }) =>
      ['making-room', 'room-made', 'room-not-made'].includes(is),
    )
    if (before && lastOfRoom?.is === 'making-room') this.#add({ is: 'room-not-made', at: this.#startedAt })
    // After a power cut, nobody knows to the second how long the till was off.
    const offMs = before?.isClosed
      ? Math.max(0, Date.parse(this.#startedAt) - Date.parse(before.aliveAt))
      : undefined
    this.#add({ is: 'till-started', at: this.#startedAt, ...(offMs !== undefined && { lastedMs: offMs }) })
    for (const event of since) this.#add(event)
  }

  #save(isClosed = false): void {
    const { diary, clock, log } = this.#options
    this.#saved = this.#saved
      .then(() =>
        diary.write({
          events: this.#events,
          aliveAt: instantOf(clock),
          isClosed,
          quotaBytes: this.#quotaBytes,
        }),
      )
      .catch((error: unknown) => {
        log.warn(
          { 'event.action': 'diary-not-written', err: error },
          'could not save the cluster’s history; it will be missing after a restart',
        )
      })
  }

  #stayAlive(): void {
    this.#stop = this.#options.clock.after(aliveEveryMs, () => {
      this.#save()
      this.#stayAlive()
    })
  }
}
