import { randomBytes } from 'node:crypto'
import type { Uses } from '../../terminal/uses'
import { type Origin, phoneIdleMs, Visit } from './visit'

/** A phone that is disconnected for longer than this loses its basket. */
const breakMs = 5 * 60_000
/** The maximum number of disconnected visits, per device and in total. Beyond that, the oldest is ended. */
const awayAtMost = { ofOne: 4, ofAll: 5_000 }

/** A visit and its connections. Each connection is identified by the signal that aborts when it closes. */
interface Attended {
  visit: Visit
  connections: Set<AbortSignal>
  ending: AbortController
  /** The secret that a phone uses to reconnect. Without a secret, the visit ends when its connection closes. */
  key?: string
}

interface Endings {
  freeBasket(visit: Visit): Promise<void>
  leave(visit: Visit): Promise<void>
}

/** Maps connections to visits, and keeps a phone's visit while the phone is disconnected. */
export function createVisits(
  { clock, log, signal }: Uses<'clock' | 'log'> & { signal: AbortSignal },
  endings: Endings,
) {
  const all = new Set<Visit>()
  const byConnection = new WeakMap<AbortSignal, Attended>()
  const byKey = new Map<string, Attended>()
  /** The disconnected visits, oldest first, each with a function that cancels its timer. */
  const away = new Map<Attended, () => void>()
  const warn = (err: unknown) =>
    log.warn({ 'event.action': 'visit-not-ended', err }, 'a customer’s basket will remain until it expires')

  function stopWaiting(one: Attended) {
    away.get(one)?.()
    away.delete(one)
  }
  signal.addEventListener('abort', () => [...away.keys()].forEach(stopWaiting))

  function end(one: Attended) {
    stopWaiting(one)
    if (one.key) byKey.delete(one.key)
    one.ending.abort()
    void endings
      .leave(one.visit)
      .catch(warn)
      .finally(() => all.delete(one.visit))
  }

  function afterBreak(one: Attended) {
    if (!one.visit.state.customer) return end(one)
    endings.freeBasket(one.visit).catch(warn)
    away.set(
      one,
      clock.after(phoneIdleMs, () => end(one)),
    )
  }

  function detach(closed: AbortSignal) {
    const one = byConnection.get(closed)
    if (!one?.connections.delete(closed) || one.connections.size > 0) return
    if (!one.key || signal.aborted) return end(one)
    away.set(
      one,
      clock.after(breakMs, () => afterBreak(one)),
    )
    const ofDevice = [...away.keys()].filter(({ visit }) => visit.device === one.visit.device)
    ofDevice.slice(0, -awayAtMost.ofOne).forEach(end)
    for (const oldest of [...away.keys()].slice(0, -awayAtMost.ofAll)) end(oldest)
  }

  function attach(closed: AbortSignal, one: Attended): Attended {
    stopWaiting(one)
    one.connections.add(closed)
    byConnection.set(closed, one)
    return one
  }

  function newKey(one: Attended): string {
    if (one.key) byKey.delete(one.key)
    one.key = randomBytes(24).toString('base64url')
    byKey.set(one.key, one)
    return one.key
  }

  function attended(origin: Origin, closed: AbortSignal): Attended {
    closed.throwIfAborted()
    const known = byConnection.get(closed)
    if (known) return known
    const ending = new AbortController()
    const visit = new Visit(origin, ending.signal, () =>
      ending.signal.aborted ? undefined : one.key && newKey(one),
    )
    const one: Attended = { visit, ending, connections: new Set() }
    all.add(visit)
    closed.addEventListener('abort', () => detach(closed), { once: true })
    return attach(closed, one)
  }

  return {
    all: all as ReadonlySet<Visit>,
    of: (origin: Origin, closed: AbortSignal): Visit => attended(origin, closed).visit,

    /** Attaches a phone's connection to the visit with this key, if it is still active. @returns the resulting visit's key */
    rejoin(origin: Origin, closed: AbortSignal, key = ''): string | undefined {
      if (origin.at === 'foyer') return undefined
      const own = attended(origin, closed)
      const one = byKey.get(key) ?? own
      if (one !== own) {
        detach(closed)
        attach(closed, one)
      }
      return one.key ?? newKey(one)
    },
  }
}
