import type { AuditAction, OrderActionName } from '#shared/contract/actions'
import type { Refusal } from '#shared/contract/refusals'
import type { Order, OrderStep, Payment } from '#shared/orders/order'
import type { StepName } from '#shared/users/approvals'
import type { KeyValue, Op } from '../../../cluster/etcd/model'
import { put, remove } from '../../../cluster/etcd/txn'
import { claimsOf, keyspace, purchasesOf } from '../../../data/keyspace'

/** The result of a step on an order. The claims and the buyer's index are derived from the order; see `opsOf`. */
export type StepPlan = AuditAction<StepName & OrderActionName> & {
  order: Order
  /** Whether the period in which the step needs no approval has passed. */
  isLate?: boolean
  /** A refund due is paid by a different method than the one recorded. */
  isOtherWay?: boolean
  /** No customer is at a counter, so no cashier needs to know if the step is interrupted. */
  isUnattended?: boolean
  /** The original payment, if the step corrects its method. */
  corrects?: Payment
  /** Cash will be taken once this step's card is charged, so a shift must already be open. */
  isCashNext?: boolean | undefined
  /** Other keys that must be unchanged, and the writes to them. */
  others?: Other[]
}

/** A key other than the order whose revision a step compares: a basket, a gift card or another order. */
export interface Other {
  key: string
  /** The revision it was read at; 0 if it did not exist. */
  modRevision: number
  ops: Op[]
  /** The refusal if the key has changed. Undefined: read again and replan. */
  refused?(now: KeyValue | undefined): Refusal | undefined
}

/** The numbers and timestamp that a step may write into the order. */
export interface StepNumbers {
  operationId: string
  /** The step's timestamp. */
  at: string
  /** The receipt number for this step's money. The first call allocates it; later calls return the same number. */
  receipt(): string
  /** The step's entry for each order that it changes. `change` adds it to the main order itself. */
  mark(action: OrderActionName): OrderStep
}

/** Plans a step from the current order. @throws Refusal if the step is not allowed */
export type PlanStep = (order: Order, numbers: StepNumbers) => StepPlan | Promise<StepPlan>

/** The writes for the claims and purchases that differ between `before` and `after`, without the order's own key. */
export function opsOf(before: Order, after: Order): Op[] {
  return [
    ...difference(claimsOf(before), claimsOf(after)),
    ...difference(purchasesOf(before), purchasesOf(after)),
  ]
}

function difference(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): Op[] {
  const ops: Op[] = []
  for (const [key, text] of after) if (before.get(key) !== text) ops.push(put(key, text))
  for (const key of before.keys()) if (!after.has(key)) ops.push(remove(key))
  return ops
}

/** Deduplicates writes by key. If one order releases a place that another takes, only the new owner's claim is written. */
export function merged(ops: readonly Op[]): Op[] {
  const written = new Set(ops.flatMap(op => (op.op === 'put' ? [op.key] : [])))
  return ops.filter(op => op.op !== 'delete' || !written.has(op.key))
}

/** Whether this step has already been applied to the stored order. */
export function isDone(order: Order, operationId: string): boolean {
  return order.operations.includes(operationId)
}

export const orderKey = (orderId: string) => keyspace.order.key(orderId)
