import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '../../platform/logging/log'
import type { Challenge, Heard } from './messages'
import { openChallenger } from './sockets'

const challengeEveryMs = 1_000
/** A till counts as silent after this long, which outlasts lost packets and a busy computer. */
const freshMs = 10_000
/** How long a till listens before it sells: in all, and from the moment when others can hear it. */
const listenMs = { inAll: 1_200, atLast: 150 }
/** Until a till knows its venue it cannot tell whom to trust, so it keeps only this many responses. */
const keptAtMost = 200

export type Neighbours = ReturnType<typeof listenToNeighbours>

/** Keeps each responding till's latest statement. It starts before the cluster does, so that listening costs no time. */
export function listenToNeighbours(log: Log) {
  const openedAt = performance.now()
  const latest = new Map<string, { heard: Heard; at: number }>()
  let whom: Omit<Challenge, 'nonce'> = {}
  let counts = (_: Heard) => latest.size < keptAtMost
  const challenger = openChallenger(log, heard => {
    if (counts(heard)) latest.set(`${heard.key} ${heard.cluster}`, { heard, at: performance.now() })
  })
  challenger.challenge(whom)
  const challenging = setInterval(() => challenger.challenge(whom), challengeEveryMs).unref()

  return {
    isOwn: challenger.isOwn,
    /** Sets whom to challenge from now on, and whose responses count. */
    lookFor(tills: typeof whom, isCounted: typeof counts): void {
      whom = tills
      counts = isCounted
    },
    /** Of two tills that start together, the later one hears the earlier, if each responds before it calls this. */
    async listenOnceMore(): Promise<void> {
      challenger.challenge(whom)
      await pause(Math.max(listenMs.atLast, openedAt + listenMs.inAll - performance.now()))
    },
    /** A key may have been revoked since its statement arrived. */
    fresh(): Heard[] {
      for (const [id, { heard, at }] of latest)
        if (performance.now() - at > freshMs || !counts(heard)) latest.delete(id)
      return [...latest.values()].map(({ heard }) => heard)
    },
    forget: () => latest.clear(),
    close(): void {
      clearInterval(challenging)
      challenger.close()
    },
  }
}
