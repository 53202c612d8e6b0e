import type { AuditAction, OrderActionName } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import type { Order, OrderStep, Payment } from '#shared/orders/order'
import { allows, type StepName } from '#shared/orders/steps'
import type { KeyValue, Op } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'

/** The result of a step on an order. Its entries, claims and indexes are derived from the order. */
export type StepPlan = AuditAction<StepName & OrderActionName> & {
  order: Order
  /** Whether it is too late to perform the step without approval. */
  isLate?: boolean
  /** Whether a due refund is being paid by a different method from the one recorded. */
  isOtherWay?: boolean
  /** No customer is at a counter, so no cashier needs to know if the step is interrupted. */
  isUnattended?: boolean
  /** The original payment, if the step corrects its method. */
  corrects?: Payment
  /** Whether cash will be taken after this step's card is charged, in which case a shift must already be open. */
  isCashNext?: boolean | undefined
  /** Stripe has already made the refund that the step records, so it must not be sent. */
  isRefundMade?: boolean
  /** Other keys that must be unchanged, and the writes to them. */
  others?: Other[]
  /** Further writes that must happen together with the step, such as queueing an email. */
  also?: readonly Op[] | undefined
}

/** A key that a step compares in addition to its order, such as a basket, a gift card or another order. */
export interface Other {
  key: string
  /** The revision at which the key was read, or 0 if the key did not exist. */
  modRevision: number
  ops: Op[]
  /** Returns the refusal to throw if the key has changed, or undefined to reread it and plan the step again. */
  refused?(now: KeyValue | undefined): Refusal | undefined
}

/** The numbers and timestamp that a step may write into the order. */
export interface StepNumbers {
  operationId: string
  /** The step's timestamp. */
  at: string
  /** The receipt number for this step's money. The first call allocates it; later calls return the same number. */
  receipt(): string
  /** Builds the step's entry for an order that it changes. For the main order, `change` adds the entry automatically. */
  mark(action: OrderActionName): OrderStep
}

/** Plans a step from the current order, whose state allows it. @throws Refusal if the step is not possible */
export type PlanStep = (order: Order, numbers: StepNumbers) => StepPlan | Promise<StepPlan>

/** A step's row in the table of steps, and its plan. */
export interface NamedPlan {
  name: StepName
  plan: PlanStep
}

/** @throws Refusal `ORDER_IS` unless the order's state allows the step */
export function requireAllowed(order: Order, step: StepName): void {
  if (!allows(order, step)) throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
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
