import type { ProgrammeUpdate } from '#shared/api/http/programme'
import type { Uses } from '../../terminal/uses'
import { type Channel, openChannel } from './channel'
import { publishedInventory } from './programme'

/** How long an event's changes are kept after its last reader leaves, so that a reconnecting client can resume. */
const keptForMs = 10 * 60_000

/** The channels for the events that API clients have requested. */
export interface Channels {
  /** @throws Refusal `NOT_FOUND` */
  of(eventId: string): Channel
  /** Calls `listener` after each change to the event. @returns a function that unsubscribes */
  listen(eventId: string, listener: () => void): () => void
  /** The changes since a position. If there are none, waits up to `waitMs` for a change. */
  next(eventId: string, after: string, waitMs: number): Promise<ProgrammeUpdate>
  close(): void
}

export function createChannels({ replica, clock }: Uses<'replica' | 'clock'>): Channels {
  const open = new Map<string, { channel: Channel; listeners: Set<() => void>; askedAt: number }>()

  const close = replica.onChange((touched, revision) => {
    for (const [eventId, { channel, listeners, askedAt }] of open) {
      if (listeners.size === 0 && clock.monotonic() - askedAt > keptForMs) open.delete(eventId)
      else if (channel.take(touched, revision)) for (const listener of listeners) listener()
    }
  })

  const asked = (eventId: string) => {
    publishedInventory(replica.state, eventId)
    const one = open.get(eventId) ?? {
      channel: openChannel(replica, eventId),
      listeners: new Set(),
      askedAt: 0,
    }
    open.set(eventId, one)
    one.askedAt = clock.monotonic()
    return one
  }

  const listen: Channels['listen'] = (eventId, listener) => {
    const one = asked(eventId)
    one.listeners.add(listener)
    return () => {
      one.listeners.delete(listener)
      one.askedAt = clock.monotonic()
    }
  }

  return {
    of: eventId => asked(eventId).channel,
    listen,
    async next(eventId, after, waitMs) {
      const { channel } = asked(eventId)
      const from = channel.revisionAt(after)
      if (from >= channel.revision)
        await new Promise<void>(resolve => {
          const end = () => {
            for (const stop of stops) stop()
            resolve()
          }
          const stops = [listen(eventId, end), clock.after(waitMs, end)]
        })
      return channel.since(from)
    },
    close,
  }
}
