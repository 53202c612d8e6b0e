import { randomBytes } from 'node:crypto'
import type { StepName } from '#shared/orders/steps'
import type { Clock } from '../../platform/clock'

/** Long enough for a retry after a lost response, but too short to save an approval for the next customer. */
const approvalTtlMs = 5 * 60_000

interface ApprovingUser {
  username: string
  name: string
  /** The reason given by a cashier who works alone and approves their own step. */
  aloneBecause?: string
}

interface GrantedApproval {
  by: ApprovingUser
  to: StepName
  about: string
  until: number
  /** The step that used this approval. */
  operationId?: string
}

/** Supervisor approvals, each for one action at another user's till. */
export interface Approvals {
  /**
   * @param about the id of the order or basket that is approved
   * @returns the token that the page sends with its request
   */
  grant(by: ApprovingUser, to: StepName, about: string): string
  /** Who approved this step, if anyone. An approval covers the first step that uses it, and that step's retries. */
  whoApproved(
    approval: string,
    step: { for: StepName; about: string; operationId: string },
  ): ApprovingUser | undefined
}

export function createApprovals(clock: Pick<Clock, 'monotonic'>): Approvals {
  const given = new Map<string, GrantedApproval>()
  return {
    grant(by, to, about) {
      for (const [approval, { until }] of given) if (until < clock.monotonic()) given.delete(approval)
      const approval = randomBytes(18).toString('base64url')
      given.set(approval, { by, to, about, until: clock.monotonic() + approvalTtlMs })
      return approval
    },
    whoApproved(approval, { for: to, about, operationId }) {
      const found = given.get(approval)
      if (found?.to !== to || found.about !== about || found.until < clock.monotonic()) return undefined
      found.operationId ??= operationId
      return found.operationId === operationId ? found.by : undefined
    },
  }
}
