import { Refusal } from '#shared/contract/refusals'
import { type ApprovalFacts, type StepName, takesApproval } from '#shared/users/approvals'

/** Who is selling. */
export interface Seller {
  username: string
  name: string
  /** The seller keys card refunds into a terminal that the till does not drive. They are due until she has done so. */
  refundsByHand?: boolean
}

/** The user who carries out a step, and who approved it. Managers and admins approve their own steps. */
export interface Approved extends Seller {
  approvedBy: string | undefined
  /** A cashier who works alone has approved her own step, with this reason. */
  aloneBecause?: string | undefined
  /** For a program: its call, which an order that it makes will name. */
  callId?: string
  /** Finds or makes the record of a shop's guest, who is the buyer. It is called once the sale has passed its checks. */
  recordGuest?: (() => Promise<string | undefined>) | undefined
}

/**
 * The approver for a step's audit record; empty if the step needs no approval.
 * @throws Refusal `APPROVAL_NEEDED`
 */
export function approvalOf({ approvedBy }: Approved, step: StepName, given: ApprovalFacts): { approvedBy?: string } {
  if (!takesApproval(step, given)) return {}
  if (approvedBy === undefined) throw new Refusal('APPROVAL_NEEDED', {})
  return { approvedBy }
}
