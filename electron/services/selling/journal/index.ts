import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { cutTornLine, linesOf, openJournalFile } from '../../../platform/files/journal-file'
import type { Log } from '../../../platform/logging/log'
import type { LastSequenceNumbers, TrailMark } from '../../../terminal/audit-log'
import {
  type Begun,
  type BegunStep,
  createJournalMemory,
  type NotSold,
  rememberedSales,
  type SaleJournalLine,
  type UnreportedOperation,
} from './journal-memory'
import { startOfRecentPart } from './recent-part'
import { movesCash } from './sale-summaries'

/** The journal's file in the terminal's data folder. */
export const journalName = 'journal.ndjson'

/**
 * The terminal's own record of its sales, stored locally as JSON lines.
 *
 * A sale's id reaches the disk before its first request is sent, so that a sale interrupted by a crash can be settled at
 * the next startup. An acknowledged order is written before printing and flushed shortly afterwards, so that sales lost
 * in a cluster restore can be found.
 */
export interface Journal {
  /** Unfinished sales by `orderId`, which a restart has to settle. */
  readonly open: ReadonlyMap<string, Begun>
  /** Unfinished steps on orders, by `operationId`. */
  readonly openSteps: ReadonlyMap<string, BegunStep>
  /** Interrupted sales and steps that a later run settled, keyed by id. Kept until a cashier has read the outcome. */
  readonly untold: ReadonlyMap<string, UnreportedOperation>
  /** Steps that moved cash, keyed by `operationId`. Kept until a window receives the result or the next customer is served. */
  readonly unseen: ReadonlyMap<string, UnreportedOperation>
  /** Every id that has ever been in `untold`. All windows have shown the outcome for these ids, or are showing it now. */
  readonly cutShort: ReadonlySet<string>
  /** The most recent orders made at this terminal, by id. */
  readonly sold: ReadonlyMap<string, Order>
  /** A terminal's last numbers, according to this journal. */
  lastNumbersOf(terminalId: string): LastSequenceNumbers
  /** The last position in the terminal's audit trail that a sale or step recorded. */
  readonly lastMark: TrailMark | undefined
  /** Ids that were written ahead but have no `begin` line. The line may have been lost in a power cut, so the sale may exist. */
  readonly ahead: ReadonlySet<string>
  /** Writes the id of a window's next sale to disk while the customer is still choosing, so that `begin` need not wait. */
  writeAhead(orderId: string): void
  /** Clears the ids that an earlier run wrote ahead. The ids in `made` do have an order, so they become open sales. */
  settleAhead(made: readonly Begun[]): void
  /** Resolves when the sale's id is safely on disk. */
  begin(sale: Begun): Promise<void>
  /**
   * Records how the sale ended. The line is written immediately, and flushed to disk while the customer takes their
   * change.
   * @param mark the position of the terminal's audit trail after this sale, if known
   */
  ended(orderId: string, how: Order | NotSold, mark?: TrailMark): Promise<void>
  /** Resolves when the step's id is safely on disk. */
  beginStep(step: BegunStep): Promise<void>
  /** Records how the step ended: the resulting order, or undefined if the step can never be applied. */
  endedStep(operationId: string, order: Order | undefined, mark?: TrailMark): Promise<void>
  /** Records that a cashier has read the outcome of these sales and steps. */
  told(ids: readonly string[]): void
  rewriteOrders(edit: (order: Order) => Order): Promise<void>
  close(): Promise<void>
}

/** Opens or creates the journal at `path`. A line cut short by a crash is discarded, since its request was never sent. */
export async function openJournal(path: string, log: Log): Promise<Journal> {
  const memory = createJournalMemory()
  await cutTornLine(path, log)
  for await (const line of linesOf<SaleJournalLine>(path, log, await startOfRecentPart(path)))
    memory.take(line)
  // The terminal may have died between recording its last sale and showing it.
  const latest = memory.latest === undefined ? undefined : memory.sold.get(memory.latest)
  if (latest && !openCard(latest))
    memory.untold.set(latest.orderId, { orderId: latest.orderId, at: latest.startedAt, isDone: true })
  for (const entry of memory.unseen) memory.untold.set(...entry)
  const leftOpen = new Set([...memory.open.keys(), ...memory.openSteps.keys()])

  const file = await openJournalFile<SaleJournalLine>(path)
  const append = (line: SaleJournalLine) => {
    file.append(line)
    memory.take(line)
  }
  /** An order with a pending card needs no notice, because the cashier is prompted about it anyway. */
  const untoldOf = (id: string, order?: Order) =>
    leftOpen.delete(id) && !(order && openCard(order)) ? { untold: true } : {}
  /** Maps each id that this run wrote ahead to whether it has reached the disk. */
  const flushes = new Map<string, Promise<boolean>>()
  return {
    ...memory,
    get lastMark() {
      return memory.lastMark
    },
    writeAhead(orderId) {
      if ([memory.ahead, memory.open, memory.sold].some(known => known.has(orderId))) return
      const write = async () => {
        append({ t: 'ahead', orderId })
        await file.sync()
        return true
      }
      flushes.set(
        orderId,
        write().catch(() => false),
      )
      for (const id of flushes.keys()) if (!memory.ahead.has(id)) flushes.delete(id)
    },
    settleAhead(made) {
      for (const sale of made) {
        append({ t: 'begin', ...sale })
        leftOpen.add(sale.orderId)
      }
      append({ t: 'none-ahead' })
    },
    async begin(sale) {
      const summary = memory.dueSummary()
      if (summary) append(summary)
      const isOnDisk = memory.ahead.has(sale.orderId) && flushes.get(sale.orderId)
      append({ t: 'begin', ...sale })
      if (!(await isOnDisk)) await file.sync()
    },
    async ended(orderId, how, mark) {
      append(
        typeof how === 'string'
          ? { t: 'not-sold', orderId, why: how, ...untoldOf(orderId) }
          : { t: 'sold', orderId, order: how, mark, ...untoldOf(orderId, how) },
      )
    },
    async beginStep(step) {
      append({ t: 'step', ...step })
      await file.sync()
    },
    async endedStep(operationId, order, mark) {
      // A step that moves no money needs no notice.
      const saleSummary = memory.openSteps.get(operationId)?.deal
      const untold = saleSummary && untoldOf(operationId, order)
      const unseen = saleSummary && order && movesCash(saleSummary) && !openCard(order) && { unseen: true }
      append(
        order
          ? { t: 'step-done', operationId, order, mark, ...untold, ...unseen }
          : { t: 'step-not-done', operationId, ...untold },
      )
    },
    told(ids) {
      if (ids.length > 0) append({ t: 'told', ids })
    },
    rewriteOrders: edit =>
      file.rewrite(line => ('order' in line ? { ...line, order: edit(line.order) } : line)),
    async close() {
      // A cashier who closes the till has seen its last sale and steps.
      const ids = [memory.latest ?? [], ...memory.unseen.keys()].flat().filter(id => !memory.untold.has(id))
      if (ids.length > 0) append({ t: 'told', ids })
      if (memory.ahead.size > 0 && [...memory.ahead].every(id => flushes.has(id))) append({ t: 'none-ahead' })
      await file.close()
    },
  }
}

/** An acknowledged sale or step, with the order as it was at the time. Only a step has an `operationId`. */
export interface CompletedOperation {
  order: Order
  operationId?: string
}

/** Yields every completed sale and step in the journal at `path`, oldest first. Concurrent writes to the file are safe. */
export async function* doneIn(path: string): AsyncGenerator<CompletedOperation> {
  for await (const line of linesOf<SaleJournalLine>(path)) {
    if (line.t === 'sold') yield { order: line.order }
    if (line.t === 'step-done') yield { order: line.order, operationId: line.operationId }
  }
}

/** The most recent sales in the journal at `path`, newest last. */
export async function lastSalesIn(path: string): Promise<{ orderId: string; at: string }[]> {
  const sales: { orderId: string; at: string }[] = []
  for await (const { order, operationId } of doneIn(path))
    if (operationId === undefined)
      sales.push({ orderId: order.orderId, at: order.settledAt ?? order.startedAt })
  return sales.slice(-rememberedSales)
}
