import type { HistoryStep } from '../history'
import { operationsOf } from './effects'
import { type ChaosKeyspace, type ChaosViolation, claimOf, isKind, linesOf, type PlaceRef } from './world'

/** The statuses in which an order holds places. */
const withPlaces = new Set(['sold', 'reserved', 'paying'])

/** The allowed transitions from each status. */
const steps: Record<string, readonly string[]> = {
  // A reservation returns to `reserved` if its card was not charged.
  paying: ['paying', 'sold', 'released', 'reserved'],
  reserved: ['reserved', 'paying', 'sold', 'released'],
  sold: ['sold', 'void'],
  released: ['released'],
  void: ['void'],
}

/** An order's lines minus the refunded ones. A place returned and bought again in an exchange has two lines and one refund. */
export function livePlaces(value: Record<string, unknown> | undefined): string[] {
  if (!value || !withPlaces.has(String(value.status))) return []
  const refunds = Array.isArray(value.refunds) ? (value.refunds as { lines?: PlaceRef[] }[]) : []
  const live = linesOf(value).map(claimOf)
  for (const claim of refunds.flatMap(({ lines = [] }) => lines.map(claimOf))) {
    const at = live.indexOf(claim)
    if (at >= 0) live.splice(at, 1)
  }
  return live
}

/** Tracks which order has each place, using only the orders and ignoring the claims. */
export class Places {
  readonly #orders = new Map<string, string>()

  violations(
    { revision, changes }: HistoryStep,
    before: ChaosKeyspace,
    after: ChaosKeyspace,
  ): ChaosViolation[] {
    const orders = changes.filter(({ key }) => isKind('order', key)).map(({ key }) => key)
    const violations: ChaosViolation[] = []
    for (const key of orders)
      for (const claim of livePlaces(before.get(key)?.value))
        if (this.#orders.get(claim) === key) this.#orders.delete(claim)
    for (const key of orders) {
      const [was, is] = [before.get(key)?.value.status, after.get(key)?.value.status]
      if (was === 'abandoned' || (was !== undefined && is === undefined))
        violations.push({
          rule: 'order-rose',
          counts: 'duplicated',
          revision,
          about: `${key}: ${was} → ${is}`,
        })
      else if (was !== undefined && !steps[String(was)]?.includes(String(is)))
        violations.push({
          rule: 'order-went-back',
          counts: 'duplicated',
          revision,
          about: `${key}: ${was} → ${is}`,
        })
      const kept = operationsOf(after.get(key)?.value)
      for (const operation of operationsOf(before.get(key)?.value))
        if (!kept.includes(operation))
          violations.push({
            rule: 'operation-forgotten',
            counts: 'lost',
            revision,
            about: `${key}: ${operation}`,
          })
      for (const claim of livePlaces(after.get(key)?.value)) {
        const other = this.#orders.get(claim)
        if (other !== undefined)
          violations.push({
            rule: 'two-orders',
            counts: 'oversold',
            revision,
            about: `${claim}: ${other}, ${key}`,
          })
        this.#orders.set(claim, key)
        if (after.get(claim)?.value.orderId !== after.get(key)?.value.orderId)
          violations.push({
            rule: 'order-without-claim',
            counts: 'lost',
            revision,
            about: `${key} has ${claim}, which ${after.has(claim) ? `order:${after.get(claim)?.value.orderId} has` : 'is free'}`,
          })
      }
    }
    return violations
  }
}
