import { Refusal } from '#shared/contract/refusals'
import type { Place, TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { restOfSeasonTickets, seasonTicketOf } from '#shared/seasons/card'
import { sharesOf } from '#shared/seasons/shares'
import { get, put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { AuditLog } from '../../../terminal/audit-log'
import { isUnanswered } from '../../../terminal/refusing'
import { type Approved, approvalOf } from '../seller'
import type { OpenBasket, OpenBaskets } from './open-basket'

export interface RepriceInput {
  /** Stored in the basket. A retry with the same id is the same step. */
  operationId: string
  basketId: string
  places: readonly Place[]
  /** The new price of each ticket or season ticket. Use 0 for a comp, or undefined for the list price. */
  priceMinor?: number | undefined
  reason: string
}

/** Price overrides, including comps, each with a reason that everyone can see. */
export interface Repricing {
  /** @throws Refusal `BASKET_CHANGED` if the basket no longer has all the places, `APPROVAL_NEEDED` */
  reprice(by: Approved, input: RepriceInput): Promise<OpenBasket>
}

export function createRepricing({
  auditLog,
  baskets,
}: {
  auditLog: AuditLog
  baskets: OpenBaskets
}): Repricing {
  return {
    async reprice(by, input) {
      const { operationId, places, priceMinor, reason } = input
      const action = actionOf(priceMinor)
      const { approvedBy = by.username } = approvalOf(by, action, {})
      return auditLog.inTurn(() =>
        baskets.withBasket(input.basketId, async basket => {
          if (basket.stored.stepId === operationId) return basket
          const all = basket.stored.lines
          const named = all.filter(line => places.some(place => isSamePlace(place, line)))
          if (named.length < places.length) throw new Refusal('BASKET_CHANGED', {})
          const meant = [...named, ...restOfSeasonTickets(all, named)]
          const lines = all.map(line =>
            meant.includes(line)
              ? atPrice(line, priceMinor && shareOf(all, line, priceMinor), { reason, approvedBy })
              : line,
          )
          const next = { ...basket.stored, lines, stepId: operationId }
          try {
            const { succeeded, revision, results } = await auditLog.administerInTurn({
              compare: [unchanged(basket.key, basket.modRevision)],
              success: [put(basket.key, keyspace.basket.encode(next), { leaseId: basket.leaseId })],
              failure: [get(basket.key)],
              entry: {
                actor: by.username,
                action,
                subject: basket.key,
                detail: {
                  operationId,
                  reason,
                  approvedBy,
                  places: meant.length,
                  currency: basket.stored.currency,
                  fromMinor: sum(meant),
                  toMinor: sum(lines.filter((_, n) => meant.includes(basket.stored.lines[n] as TicketLine))),
                },
              },
            })
            if (succeeded) baskets.changed(basket, next, revision)
            else {
              const [now] = results.map(result => (result.op === 'get' ? result.kvs[0] : undefined))
              throw baskets.adopt(basket, now)
            }
          } catch (error) {
            if (isUnanswered(error)) basket.outcomeUnknown = true
            throw error
          }
          return basket
        }),
      )
    },
  }
}

const sum = (lines: readonly TicketLine[]) => lines.reduce((total, { priceMinor }) => total + priceMinor, 0)

/** A season ticket is repriced as a whole, and the price is split across its dates as before. */
function shareOf(all: readonly TicketLine[], line: TicketLine, priceMinor: number): number {
  const dates = seasonTicketOf(all, line)
  const weights = dates.map(date => date.repriced?.listedMinor ?? date.priceMinor)
  return dates.length > 0 ? (sharesOf(priceMinor, weights)[dates.indexOf(line)] ?? 0) : priceMinor
}

function actionOf(priceMinor: number | undefined) {
  if (priceMinor === undefined) return 'price-restored'
  return priceMinor === 0 ? 'comp' : 'price-changed'
}

function atPrice(
  line: TicketLine,
  priceMinor: number | undefined,
  why: { reason: string; approvedBy: string },
): TicketLine {
  const { repriced, ...listed } = { ...line, priceMinor: line.repriced?.listedMinor ?? line.priceMinor }
  if (priceMinor === undefined) return listed
  return { ...listed, priceMinor, repriced: { listedMinor: listed.priceMinor, ...why } }
}
