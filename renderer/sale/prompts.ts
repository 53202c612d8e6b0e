import { create } from 'zustand'
import type { PaymentMethod } from '#shared/orders/order'
import type { StepName } from '#shared/orders/steps'
import type { Notice } from './rules/notices'

/** A request that waits for a supervisor's approval, such as a sale with free tickets, or a refund. */
export interface ApprovalRequest {
  step: StepName
  /** The order that the step changes or creates. */
  about: string
  /** An exchange's refund method, if it differs from the original payment method. */
  backBy?: PaymentMethod | undefined
  /** Sends the request again with the approval, or with no approval if a manager is now signed in. */
  go(approval: string | undefined): void
}

/** A till's prompts: a notice, or the request for a supervisor's approval. */
export function createPrompts() {
  const useNotice = create<{ notice: Notice | undefined }>(() => ({ notice: undefined }))
  const useApprovalRequest = create<{ asked: ApprovalRequest | undefined }>(() => ({ asked: undefined }))
  return {
    useNotice,
    useApprovalRequest,
    notify: (notice: Notice | undefined): void => useNotice.setState({ notice }),
    askApproval: (asked: ApprovalRequest | undefined): void => useApprovalRequest.setState({ asked }),
  }
}
