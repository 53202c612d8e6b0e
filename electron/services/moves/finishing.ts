import { isRefusal } from '#shared/contract/refusals'
import type { EventMove } from '#shared/events/event'
import { type Slot, slotKey } from '#shared/moves/seating'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, seatLeftFor } from '../../data/keyspace'
import { editTries } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { fitTogether, type MoveLimits, type OrderMove, orderMoves } from './order-steps'
import { type Claimed, ownerOf, type PerformanceToMove, readOwners, readPerformance } from './reading'

/** Completes moves that have too many orders for one transaction. Handles this terminal's moves and those of stopped terminals. */
export interface Finishing extends BackgroundJob {
  /** Moves the remaining parties and closes the event's move. Anything that cannot be done now is left to a later `look`. */
  finish(eventId: string): Promise<void>
}

type FinishingOptions = TerminalParts & MoveLimits

export function createFinishing(options: FinishingOptions): Finishing {
  const { replica, terminalId, log } = options
  let closed = false

  async function untilDone(eventId: string): Promise<void> {
    for (let inVain = 0; !closed && inVain < editTries; ) {
      const performance = await readPerformance(options, eventId)
      const move = performance.event.move
      if (!move || move.done) return
      inVain = (await goOn(options, performance, move)) ? 0 : inVain + 1
    }
  }

  /** A background `look` may pick up a move that a manager is waiting for. Both callers share one run, to avoid a race. */
  const running = new Map<string, Promise<void>>()

  function finish(eventId: string): Promise<void> {
    const run =
      running.get(eventId) ??
      untilDone(eventId)
        .catch((error: unknown) => {
          if (!(error instanceof ClusterFailure) && !isRefusal(error)) throw error
          log.info({ 'event.action': 'move-stopped', err: error }, 'stopped moving customers; will continue')
        })
        .finally(() => running.delete(eventId))
    running.set(eventId, run)
    return run
  }

  async function work(): Promise<void> {
    for (const [eventId, { event }] of replica.state.inventories) {
      const move = event?.value.move
      if (!move || move.done) continue
      if (move.terminalId === terminalId || !replica.state.presences.has(move.terminalId))
        await finish(eventId)
    }
  }

  const onClose = () => {
    closed = true
  }
  const everyMs = { least: 2_000, most: 5_000 }
  return {
    ...backgroundJob(options, { name: 'move', does: 'move customers', everyMs, work, onClose }),
    finish,
  }
}

/**
 * Moves the remaining orders, or closes the move if there are none. The remaining work is derived from the claims alone,
 * so any terminal can resume it, and tickets refunded or swapped in the meantime are handled in their current state.
 * @returns whether anything was written
 */
async function goOn(
  options: FinishingOptions,
  performance: PerformanceToMove,
  move: EventMove,
): Promise<boolean> {
  const { kv, event, claims } = performance
  const kept = [...claims.values()].filter(({ claim }) => seatLeftFor(claim))
  const newSeats = new Map(kept.flatMap(block => guestFor(performance, block)))
  const concerned = [...claims.values()].filter(
    one => newSeats.has(slotKey(one)) || move.relabelling.includes(one.areaId),
  )
  const orders = await readOwners(options, performance, concerned)
  const by = { username: move.by }
  const moves = orderMoves(options, by, { eventId: event.eventId, to: performance, newSeats }, orders)
  if (moves.length > 0) return moveOrders(options, performance, moves)
  const closed = { ...keyspace.event.edit(kv), move: { ...move, done: true, relabelling: [] } }
  const { succeeded } = await options.auditLog.administer({
    compare: [unchanged(kv.key, kv.modRevision)],
    success: [put(kv.key, keyspace.event.encode(closed)), ...kept.map(block => remove(block.kv.key))],
    entry: {
      actor: options.terminalId,
      action: 'event-all-moved',
      subject: kv.key,
      detail: { moveId: move.operationId },
    },
  })
  return succeeded
}

/**
 * Finds the old seat of the customer for whom this block is reserved. Empty if their ticket was refunded. A customer who
 * bought the old seat after the move stays in it.
 */
function guestFor({ claims }: PerformanceToMove, block: Claimed): [string, Slot][] {
  const left = seatLeftFor(block.claim)
  const old = left && claims.get(slotKey(left))
  return old && ownerOf(old) && old.kv.createRevision < block.kv.modRevision ? [[slotKey(old), block]] : []
}

/** Stops at the first transaction that loses a race. */
async function moveOrders(
  { auditLog, ordersAtOnce }: FinishingOptions,
  { kv }: PerformanceToMove,
  moves: OrderMove[],
): Promise<boolean> {
  let eventRevision = kv.modRevision
  for (const [first, ...others] of inBatches({ ordersAtOnce }, moves)) {
    const batch = [first, ...others]
    const { succeeded, revision } = await auditLog.administer({
      compare: [unchanged(kv.key, eventRevision), ...batch.map(({ compare }) => compare)],
      success: [put(kv.key, kv.value)],
      entry: first.entry,
      moreEntries: others.map(({ entry }) => entry),
      recorded: record => batch.flatMap((one, n) => one.ops(record + n)),
    })
    if (!succeeded) break
    eventRevision = revision
  }
  return eventRevision !== kv.modRevision
}

function inBatches(limits: MoveLimits, moves: readonly OrderMove[]): [OrderMove, ...OrderMove[]][] {
  const batches: [OrderMove, ...OrderMove[]][] = []
  for (const move of moves) {
    const last = batches.at(-1)
    if (last && fitTogether(limits, [...last, move])) last.push(move)
    else batches.push([move])
  }
  return batches
}
