import type { ProgrammeUpdate } from '#shared/api/http/programme'
import type { Uses } from '../../terminal/uses'
import { type Channel, openChannel } from './channel'
import { publishedInventory } from './programme'

/** How long an event's changes are kept after its last reader, so that a client that comes back goes on. */
const keptForMs = 10 * 60_000

/** The channels of the events that programs have asked for. */
export interface Channels {
  /** @throws Refusal `NOT_FOUND` */
  of(eventId: string): Channel
  /** Calls `listener` after each change of the event. @returns how to stop it */
  listen(eventId: string, listener: () => void): () => void
  /** What has changed since a position. If nothing has, waits up to `waitMs` for a change. */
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
