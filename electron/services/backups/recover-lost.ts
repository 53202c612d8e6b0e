import { isDeepStrictEqual } from 'node:util'
import type { LostOrder, Review } from '#shared/backups/lost-order'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { TicketLine } from '#shared/orders/order'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { ClusterFailure } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { conflictsIn, lostSalesIn, restoreEpochIn, settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { buyerNamed } from '../customers'
import { type ConflictOptions, recoverDrawerSteps } from './conflicts'
import { described } from './lost/described'
import { hasRoomFor, keepFreedPlaces } from './lost/freed-places'
import { planned } from './lost/plan'
import { readLoss } from './lost/records'
import type { LostSales } from './lost-sales'

interface RecoverOptions extends ConflictOptions, Uses<'log'> {
  bringBack: LostSales['bringBack']
  onReview?(review: Review): void
}

/** Each run reads a few keys per order, so a long list is checked less often. */
const pauseForEachMs = 200

/**
 * Determines what blocks the recovery of each lost sale, order step and drawer step, and checks again whenever that might have changed.
 * After a rescue or a journal replay, recovers those that are not blocked. Every till does this for the sales of all
 * tills, and the first to succeed wins.
 */
export function recoverLost(options: RecoverOptions): BackgroundJob {
  const { connection, replica, bringBack, onReview, log } = options
  let last: Review | undefined
  let left = 0
  /** The lost tickets whose places are taken. */
  let unplaced: TicketLine[] = []
  const isWanted = () =>
    settingOf(replica.state, 'restored')?.recovers || restoreEpochIn(replica.state)?.outcome

  /** @returns undefined if the order has nothing left to resolve */
  async function lookAt(orderId: string): Promise<LostOrder | undefined> {
    const loss = await readLoss(options, orderId)
    if (!loss) return undefined
    const { terminalId, lostId } = loss.last.lost
    try {
      await planned(options, loss)
      if (!isWanted()) return described(options, loss)
      await bringBack({ username: options.terminalId }, { operationId: newId(), terminalId, lostId })
      return undefined
    } catch (err) {
      if (isRefusal(err, 'NOT_BROUGHT_BACK'))
        return { ...(await described(options, loss)), obstacle: err.data }
      if (err instanceof ClusterFailure && err.kind !== 'refused') throw err
      if (!isRefusal(err, 'EDITED_MEANWHILE'))
        log.warn(
          { 'event.action': 'lost-sale-kept', err },
          'a lost sale could not be recovered automatically',
        )
      return described(options, loss)
    }
  }

  async function names(): Promise<Review['names']> {
    const conflicts = conflictsIn(replica.state)
    const usernames = new Set([
      ...conflicts.flatMap(({ actor, topic, name }) => (topic === 'person' ? [actor, name] : actor)),
      ...[...conflicts, ...replica.state.lostSales.values()].map(({ settled }) => settled?.by),
    ])
    const found: Review['names'] = {}
    for (const username of usernames) {
      const person =
        username && (replica.state.staff.get(username) ?? (await buyerNamed(connection, username)))
      if (person) found[username] = person.name
    }
    return found
  }

  const stopListening = replica.onChange(({ anew, welcome, lostSales, kinds, events }) => {
    const mayFitNow = welcome || kinds.has(keyspace.ledger.name) || kinds.has(keyspace.claim.name)
    const isFreed = () => events.size > 0 && unplaced.some(line => hasRoomFor(replica.state, line))
    if (anew || lostSales || isFreed()) looking.soon()
    else if (left > 0 && mayFitNow) looking.soon(left * pauseForEachMs)
  })
  const looking = backgroundJob(options, {
    name: 'lost-orders',
    does: 'check which lost sales can be recovered',
    everyMs: 60_000,
    againMs: 2_000,
    atOnce: true,
    async work(signal) {
      // Oldest first: a sale may need the place or the gift card that an earlier change provides.
      const open = [...replica.state.lostSales.values()]
        .filter(({ settled }) => !settled)
        .sort((a, b) => a.at.localeCompare(b.at))
      const shown = new Set(lostSalesIn(replica.state).map(({ orderId }) => orderId))
      left = open.length + conflictsIn(replica.state).filter(({ shift, settled }) => shift && !settled).length
      const orderIds = new Set(open.map(lost => lost.orderId))
      // Block first, because other tills can sell an available place while the recoveries are being planned.
      const lacking: TicketLine[] = []
      for (const orderId of orderIds) {
        const loss = await readLoss(options, orderId)
        if (loss) lacking.push(...(await keepFreedPlaces(options, loss)))
      }
      unplaced = lacking
      const orders: LostOrder[] = []
      for (const orderId of orderIds) {
        signal.throwIfAborted()
        const order = await lookAt(orderId)
        if (order && shown.has(orderId)) orders.push(order)
      }
      const tills = Object.fromEntries([...replica.state.terminals].map(([id, { name }]) => [id, name || id]))
      const review = { orders, reasons: await recoverDrawerSteps(options), names: await names(), tills }
      if (!isDeepStrictEqual(review, last)) onReview?.(review)
      last = review
    },
    onClose: stopListening,
  })
  return looking
}
