import type { Deal } from '#shared/domain/deal'
import { keepNewest } from '#shared/domain/keep-newest'
import type { Order } from '#shared/domain/order'
import type { LastNumbers, TrailMark } from '../../book'

/** `untold` stands at the end of what an earlier life had begun: its windows went before they could tell anybody. */
export type Line =
  | { t: 'ahead'; orderId: string }
  | { t: 'none-ahead' }
  | ({ t: 'begin' } & Begun)
  | { t: 'sold'; orderId: string; order: Order; mark?: TrailMark | undefined; untold?: boolean }
  | { t: 'not-sold'; orderId: string; why: NotSold; untold?: boolean }
  | ({ t: 'step' } & BegunStep)
  | { t: 'step-done'; operationId: string; order: Order; mark?: TrailMark | undefined; untold?: boolean }
  | { t: 'step-not-done'; operationId: string; untold?: boolean }
  | { t: 'told'; ids: readonly string[] }

/** How a sale ended that was not made: buried in the cluster, or refused with no message left unanswered. */
export type NotSold = 'tombstone' | 'refused'

/** A sale that was begun, and when. Release 0.1.0 wrote down no `deal`; of a step there is none where no money moves. */
export interface Begun {
  orderId: string
  at: string
  deal?: Deal | undefined
}

/** A step on an order that was begun. */
export interface BegunStep extends Begun {
  operationId: string
}

/** What an earlier life of the terminal had begun, and whether it was done. */
export type Untold = (Begun | BegunStep) & { isDone: boolean }

/** How many of the last sales are kept in memory, for a page that sends one again. */
export const rememberedSales = 1_000

/** A window has one id ahead. Of more windows than this, or of customers who left, the oldest id is forgotten. */
const mostAhead = 8

/** What the lines of a journal say together, one after another. */
export function createJournalMemory() {
  const ahead = new Set<string>()
  const open = new Map<string, Begun>()
  const openSteps = new Map<string, BegunStep>()
  const untold = new Map<string, Untold>()
  const cutShort = new Set<string>()
  const sold = new Map<string, Order>()
  /** The highest number after each text that numbers begin with, such as `T01-R`. */
  const lastNumbers = new Map<string, number>()
  let lastMark: TrailMark | undefined
  /** The sale that was made last, while nothing was begun after it. */
  let latest: string | undefined

  const end = <B extends Begun>(begun: Map<string, B>, id: string, line: Line & { untold?: boolean }) => {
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
    cutShort,
    sold,
    lastNumbersOf(terminalId: string): LastNumbers {
      const lastOf = (letter: string) => lastNumbers.get(`${terminalId}-${letter}`) ?? 0
      return { lastOrder: lastOf(''), lastReceipt: lastOf('R'), lastInvoice: lastOf('I') }
    },
    get lastMark() {
      return lastMark
    },
    get latest() {
      return latest
    },
    take(line: Line) {
      if ('mark' in line) lastMark = line.mark ?? lastMark
      if (line.t === 'sold' || line.t === 'step-done')
        for (const number of numbersIn(line.order)) {
          const [, start = '', digits] = /^(.*\D)(\d+)$/.exec(number) ?? []
          lastNumbers.set(start, Math.max(lastNumbers.get(start) ?? 0, Number(digits)))
        }
      switch (line.t) {
        case 'ahead':
          keepNewest(ahead.add(line.orderId), mostAhead)
          break
        case 'none-ahead':
          ahead.clear()
          break
        case 'begin': {
          ahead.delete(line.orderId)
          const { t: _, ...begun } = line
          open.set(line.orderId, begun)
          latest = undefined
          break
        }
        case 'sold':
          end(open, line.orderId, line)
          keepNewest(sold.set(line.orderId, line.order), rememberedSales)
          latest = line.orderId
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
        case 'step-done':
          end(openSteps, line.operationId, line)
          // As it is by now: what another window asks for late was made all the same.
          if (sold.has(line.order.orderId)) sold.set(line.order.orderId, line.order)
          break
        case 'step-not-done':
          end(openSteps, line.operationId, line)
          break
        case 'told':
          for (const id of line.ids) untold.delete(id)
          latest = undefined
      }
    },
  }
}

function numbersIn({ number, invoice, payments, refunds }: Order): string[] {
  const receipts = [...payments, ...refunds].flatMap(({ receipt }) => receipt ?? [])
  return [number, ...receipts, ...(invoice ? [invoice.number] : [])]
}
