import { isListed } from '#shared/events/event'
import { isRefusal } from '#shared/contract/refusals'
import { ClusterFailure } from '../../../cluster/model'
import { slowestClockMs } from '../../../terminal/house-clock'
import type { Uses } from '../../../terminal/uses'
import type { Blocks } from '../blocks'
import type { Overdue } from './overdue'

/**
 * Frees expired blocks, and overdue reservations for past events. Any other reservation is kept until a till needs its
 * places (`overdue.ts`).
 */
export interface Expiry {
  /** Looks once, now. The timer does it again and again by itself. */
  look(): Promise<void>
  close(): void
}

/** How often a terminal looks; drawn anew each time, so that not all of them act in the same moment. */
const lookEveryMs = { least: 1_000, most: 3_000 }

interface KeepTimeOptions extends Uses<'replica' | 'clock' | 'terminalId' | 'log'> {
  random: () => number
  selling: {
    blocks: Pick<Blocks, 'releaseDue'>
    overdue: Pick<Overdue, 'list' | 'release'>
  }
}

/**
 * Any terminal may free an expired block or reservation, and only one succeeds: `selling` compares the revision of the
 * block or the order, and refuses if it has changed.
 */
export function keepTime(options: KeepTimeOptions): Expiry {
  const { replica, clock, random, terminalId, selling, log } = options
  let closed = false
  let stop = () => {}

  const attempt = async (work: () => Promise<unknown>) => {
    try {
      await work()
    } catch (error) {
      // Another till was faster, or the record has changed. The next look sees its current state.
      if (!isRefusal(error) && !(error instanceof ClusterFailure)) throw error
      log.debug(
        { 'event.action': 'expiry-not-done', err: error },
        'could not release an expired reservation yet; will try again',
      )
    }
  }

  const look = async () => {
    const { timedBlocks, presences, houses } = replica.state
    const nowMs = slowestClockMs(presences, clock.now())
    const blocks = [...timedBlocks].filter(([, { releaseAt }]) => Date.parse(releaseAt) <= nowMs)
    if (blocks.length > 0)
      await attempt(() => selling.blocks.releaseDue(blocks.map(([key, block]) => ({ key, ...block }))))
    await attempt(async () => {
      // Release only reservations for events that are no longer on sale. Until then the customer may still come.
      for (const order of await selling.overdue.list())
        if (
          order.lines.every(
            ({ eventId, eventStart }) =>
              !isListed(houses.get(eventId)?.event?.value ?? { start: eventStart }, nowMs),
          )
        )
          await selling.overdue.release({ username: terminalId, name: terminalId }, order)
    })
  }

  const next = () => {
    const { least, most } = lookEveryMs
    stop = clock.after(least + random() * (most - least), () => {
      look()
        .catch((error: unknown) => {
          log.error(
            { 'event.action': 'expiry-failed', err: error },
            'could not look for expired reservations; will try again',
          )
        })
        .finally(() => closed || next())
    })
  }
  next()

  return {
    look,
    close() {
      closed = true
      stop()
    },
  }
}
