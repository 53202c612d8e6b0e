import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { type ApprovalFacts, type StepName, takesApproval } from '#shared/orders/steps'
import type { Op } from '../../cluster/etcd/model'

export interface Seller {
  username: string
  name: string
  /** Whether the seller enters card refunds by hand on a standalone card terminal. The refunds stay due until then. */
  refundsByHand?: boolean
}

/** The user who carries out a step, and who approved it. Managers and admins approve their own steps. */
export interface Approved extends Seller {
  approvedBy: string | undefined
  /** Who approved the step in advance by postponing its performance. This does not cover admitted tickets. */
  coveredBy?: string
  /** The reason given by a cashier who works alone and has approved their own step. */
  aloneBecause?: string | undefined
  /** The id of an integration's API call, which is stored in any order that the call creates. */
  callId?: string
  /** Finds or creates the buyer's customer record for a web shop sale. Called once the sale has passed validation. */
  recordGuest?: (() => Promise<string | undefined>) | undefined
  /** More writes for the transaction that turns a basket into this order. */
  alsoWrite?: ((order: Order) => Op[] | Promise<Op[]>) | undefined
}

/**
 * The approver for a step's audit record; empty if the step needs no approval.
 * @throws Refusal `APPROVAL_NEEDED`
 */
export function approvalOf(by: Approved, step: StepName, given: ApprovalFacts): { approvedBy?: string } {
  if (!takesApproval(step, given)) return {}
  const approvedBy = given.admitted ? by.approvedBy : (by.coveredBy ?? by.approvedBy)
  if (approvedBy === undefined) throw new Refusal('APPROVAL_NEEDED', {})
  return { approvedBy }
}
