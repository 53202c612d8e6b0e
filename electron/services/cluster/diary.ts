import type { ClusterEvent } from '#shared/cluster/contract'
import { type Clock, instantOf } from '../../platform/clock'
import type { Log } from '../../platform/logging/log'
import type { PersistedValue } from '../../terminal/kept'

/** The diary as persisted between restarts. */
export interface DiaryRecord {
  /** Newest first. */
  events: readonly ClusterEvent[]
  /** The last time this till was known to be running. */
  aliveAt: string
  isClosed: boolean
  /** The last known storage limit. */
  quotaBytes?: number | undefined
}

export interface DiaryOptions {
  diary: PersistedValue<DiaryRecord>
  clock: Clock
  log: Log
}

/** An event without its timestamp or position in the diary. */
export type Happened = Pick<
  ClusterEvent,
  'is' | 'node' | 'by' | 'closedTill' | 'lastedMs' | 'finding' | 'figure'
>

const eventsKept = 200
/** After a restart, a power cut can be dated to within this interval. */
const aliveEveryMs = 60_000

/** A history of cluster and till events that persists across restarts. */
export class Diary {
  #options: DiaryOptions
  #startedAt: string
  #events: readonly ClusterEvent[] = []
  /** Writes run one at a time, so that a hung disk blocks only one write. */
  #saved: Promise<void>
  #quotaBytes: number | undefined
  #stop = () => {}
  #isClosed = false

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

  /** Newest first. */
  get events(): readonly ClusterEvent[] {
    return this.#events
  }

  note(happened: Happened): void {
    this.#add({ ...happened, at: instantOf(this.#options.clock) })
    this.#save()
  }

  /** Inserts an event that was discovered late, in date order. Skips it if it is already recorded or predates the diary. */
  noteOnce(event: Happened & { at: string }): void {
    this.#saved = this.#saved.then(() => {
      const place = this.#events.findIndex(({ at }) => at <= event.at)
      const isKnown = this.#events.some(({ is, at }) => is === event.is && at === event.at)
      if (place >= 0 && !isKnown) this.#add(event, place)
    })
    this.#save()
  }

  /** Records the storage limit if it has changed, including across a restart. */
  noteLimit(quotaBytes: number): void {
    this.#saved = this.#saved.then(() => {
      const before = this.#quotaBytes ?? quotaBytes
      this.#quotaBytes = quotaBytes
      if (before !== quotaBytes) this.note({ is: 'new-limit', figure: quotaBytes })
    })
  }

  /** Records that the store is full or has space again, unless this is already recorded. An outage can span a restart. */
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

  /** Appends the stored events after those recorded since start-up. */
  #goOn(before: DiaryRecord | undefined): void {
    const since = [...this.#events].reverse()
    this.#events = before?.events ?? []
    this.#quotaBytes = before?.quotaBytes
    if (before && !before.isClosed) this.#add({ is: 'till-cut-off', at: before.aliveAt })
    const lastOfRoom = this.#events.find(({ is }) =>
      ['making-room', 'room-made', 'room-not-made'].includes(is),
    )
    if (before && lastOfRoom?.is === 'making-room') this.#add({ is: 'room-not-made', at: this.#startedAt })
    // After a power cut, the exact downtime is unknown. The same applies if the clock has been set back.
    const isKnown = before?.isClosed && before.aliveAt <= this.#startedAt
    const offMs = isKnown ? Date.parse(this.#startedAt) - Date.parse(before.aliveAt) : undefined
    this.#add({ is: 'till-started', at: this.#startedAt, ...(offMs !== undefined && { lastedMs: offMs }) })
    for (const event of since) this.#add(event)
  }

  /** Nothing is written after the closing record, because the next start would take that for a power cut. */
  #save(isClosed = false): void {
    if (this.#isClosed) return
    this.#isClosed = isClosed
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
