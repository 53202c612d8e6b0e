import { keepNewest } from '#shared/base/keep-newest'
import type { Order } from '#shared/orders/order'
import type { SaleSummary } from '#shared/selling/sale-summary'
import type { LastSequenceNumbers, TrailMark } from '../../../terminal/audit-log'

/**
 * `untold` marks the end of a sale or step from an earlier run, whose windows closed before showing the outcome. `unseen`
 * marks a step that moves cash. A `told` line follows once the step's window has received the response.
 */
export type SaleJournalLine =
  | { t: 'ahead'; orderId: string }
  | { t: 'none-ahead' }
  | ({ t: 'begin' } & Begun)
  | { t: 'sold'; orderId: string; order: Order; mark?: TrailMark | undefined; untold?: boolean }
  | { t: 'not-sold'; orderId: string; why: NotSold; untold?: boolean }
  | ({ t: 'step' } & BegunStep)
  | {
      t: 'step-done'
      operationId: string
      order: Order
      mark?: TrailMark | undefined
      untold?: boolean
      unseen?: boolean
    }
  | { t: 'step-not-done'; operationId: string; untold?: boolean }
  | { t: 'told'; ids: readonly string[] }
  | Summary

/** Summarises all earlier lines, apart from the latest sales. It contains no orders, and therefore no customer names. */
interface Summary {
  t: 'summary'
  ahead: string[]
  open: [string, Begun][]
  openSteps: [string, BegunStep][]
  untold: [string, UnreportedOperation][]
  cutShort: string[]
  lastNumbers: [string, number][]
  mark: TrailMark | undefined
}

/** How a failed sale ended. Either a tombstone was written, or the sale was refused and every request was answered. */
export type NotSold = 'tombstone' | 'refused'

/** A sale that has begun. `deal` is absent in lines from release 0.1.0, and for steps that move no money. */
export interface Begun {
  orderId: string
  at: string
  deal?: SaleSummary | undefined
}

/** A step on an order that has begun. */
export interface BegunStep extends Begun {
  operationId: string
}

/** A sale or step that an earlier run began, and whether it was carried out. */
export type UnreportedOperation = (Begun | BegunStep) & { isDone: boolean }

/** How many recent sales are kept in memory, in case a page retries one. */
export const rememberedSales = 1_000

/** Each window has one id written ahead. If extra windows or unused ids exceed this limit, the oldest id is dropped. */
const mostAhead = 8

/** The state built by applying a journal's lines in order. */
export function createJournalMemory() {
  const ahead = new Set<string>()
  const open = new Map<string, Begun>()
  const openSteps = new Map<string, BegunStep>()
  const untold = new Map<string, UnreportedOperation>()
  const unseen = new Map<string, UnreportedOperation>()
  const cutShort = new Set<string>()
  const sold = new Map<string, Order>()
  /** The highest number for each prefix, such as `T01-R`. */
  const lastNumbers = new Map<string, number>()
  let lastMark: TrailMark | undefined
  /** The most recent sale, kept until the next customer is served. */
  let latest: string | undefined
  let salesSinceSummary = 0

  const end = <B extends Begun>(
    begun: Map<string, B>,
    id: string,
    line: SaleJournalLine & { untold?: boolean },
  ) => {
    const ended = begun.get(id)
    begun.delete(id)
    if (!ended || !line.untold) return
    untold.set(id, { ...ended, isDone: 'order' in line })
    cutShort.add(id)
  }

  return {
    ahead,
    open,
    openSteps,
    untold,
    unseen,
    cutShort,
    sold,
    lastNumbersOf(terminalId: string): LastSequenceNumbers {
      const lastOf = (letter: string) => lastNumbers.get(`${terminalId}-${letter}`) ?? 0
      return { lastOrder: lastOf(''), lastReceipt: lastOf('R'), lastInvoice: lastOf('I') }
    },
    get lastMark() {
      return lastMark
    },
    get latest() {
      return latest
    },
    /** The summary line to write next, once `rememberedSales` sales have followed the previous summary. */
    dueSummary(): Summary | undefined {
      if (salesSinceSummary < rememberedSales) return undefined
      return {
        t: 'summary',
        ahead: [...ahead],
        open: [...open],
        openSteps: [...openSteps],
        untold: [...untold],
        cutShort: [...cutShort],
        lastNumbers: [...lastNumbers],
        mark: lastMark,
      }
    },
    take(line: SaleJournalLine) {
      if ('mark' in line) lastMark = line.mark ?? lastMark
      if (line.t === 'sold' || line.t === 'step-done')
        for (const number of numbersIn(line.order)) {
          const [, start = '', digits] = /^(.*\D)(\d+)$/.exec(number) ?? []
          lastNumbers.set(start, Math.max(lastNumbers.get(start) ?? 0, Number(digits)))
        }
      switch (line.t) {
        case 'summary':
          for (const id of line.ahead) ahead.add(id)
          for (const id of line.cutShort) cutShort.add(id)
          for (const entry of line.open) open.set(...entry)
          for (const entry of line.openSteps) openSteps.set(...entry)
          for (const entry of line.untold) untold.set(...entry)
          for (const entry of line.lastNumbers) lastNumbers.set(...entry)
          salesSinceSummary = 0
          break
        case 'ahead':
          keepNewest(ahead.add(line.orderId), mostAhead)
          latest = undefined
          break
        case 'none-ahead':
          ahead.clear()
          break
        case 'begin': {
          ahead.delete(line.orderId)
          const { t: _, ...begun } = line
          open.set(line.orderId, begun)
          unseen.clear()
          latest = undefined
          break
        }
        case 'sold':
          end(open, line.orderId, line)
          keepNewest(sold.set(line.orderId, line.order), rememberedSales)
          latest = line.orderId
          salesSinceSummary++
          break
        case 'not-sold':
          end(open, line.orderId, line)
          break
        case 'step': {
          const { t: _, ...begun } = line
          openSteps.set(line.operationId, begun)
          latest = undefined
          break
        }
        case 'step-done': {
          const begun = line.unseen && openSteps.get(line.operationId)
          if (begun) unseen.set(line.operationId, { ...begun, isDone: true })
          end(openSteps, line.operationId, line)
          // Keep the stored order up to date, because a late retry from another window must still find the sale.
          if (sold.has(line.order.orderId)) sold.set(line.order.orderId, line.order)
          break
        }
        case 'step-not-done':
          end(openSteps, line.operationId, line)
          break
        case 'told':
          for (const id of line.ids) for (const known of [untold, unseen]) known.delete(id)
          latest = undefined
      }
    },
  }
}

export function numbersIn({ number, invoice, payments, refunds }: Order): string[] {
  const receipts = [...payments, ...refunds].flatMap(({ receipt }) => receipt ?? [])
  return [number, ...receipts, ...(invoice ? [invoice.number] : [])]
}
