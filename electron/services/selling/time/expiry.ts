import { isRefusal } from '#shared/contract/refusals'
import { isListed } from '#shared/events/event'
import { shopSeller } from '#shared/shop/seller'
import { type BackgroundJob, backgroundJob } from '../../../cluster/background-job'
import { reservationClockMs } from '../../../terminal/trusted-date'
import type { Uses } from '../../../terminal/uses'
import type { Blocks } from '../blocks'
import { putBackLent } from '../blocks/put-back'
import type { Overdue } from './overdue'

interface KeepTimeOptions extends Uses<'connection' | 'replica' | 'clock' | 'terminalId' | 'log'> {
  selling: {
    blocks: Pick<Blocks, 'releaseDue'>
    overdue: Pick<Overdue, 'list' | 'release'>
  }
}

/**
 * Frees expired blocks, unpaid online orders, and overdue reservations for past events. Other reservations are kept until a till needs their
 * places (see `overdue.ts`).
 *
 * Any terminal can run this job. Only one succeeds, because `selling` compares the revision of the block or order and
 * refuses if it has changed.
 */
export function keepTime(options: KeepTimeOptions): BackgroundJob {
  const { replica, terminalId, selling } = options
  let seenReturning: string[] = []
  async function work() {
    // Handle each place one run later, because a journal replay delivers the sale of a lent place after a short delay.
    await putBackLent(options, seenReturning)
    seenReturning = [...replica.state.returning.keys()]
    const { timedBlocks, inventories } = replica.state
    const nowMs = reservationClockMs(options)
    const blocks = [...timedBlocks].filter(([, { releaseAt }]) => Date.parse(releaseAt) <= nowMs)
    if (blocks.length > 0)
      await selling.blocks.releaseDue(blocks.map(([key, block]) => ({ key, ...block }))).catch(unlessRefused)
    // Until an event is over, the customer may still come. An unpaid online order, however, has been abandoned.
    for (const order of await selling.overdue.list())
      if (
        order.seller === shopSeller ||
        order.lines.every(
          ({ eventId, eventStart }) =>
            !isListed(inventories.get(eventId)?.event?.value ?? { start: eventStart }, nowMs),
        )
      )
        await selling.overdue.release({ username: terminalId, name: terminalId }, order)
  }
  const everyMs = { least: 1_000, most: 3_000 }
  return backgroundJob(options, { name: 'expiry', does: 'release expired items', everyMs, work })
}

/** Another till won the race, or the block has changed. The next run will see its current state. */
function unlessRefused(error: unknown): void {
  if (!isRefusal(error)) throw error
}
