import { useEffect, useState } from 'react'
import { create } from 'zustand'
import { type ApprovalFacts, type StepName, stepsAlone, takesApproval } from '#shared/orders/steps'
import { nobody } from '#shared/users/approvals'
import type { Approver } from '#shared/users/approvals-contract'
import { pin } from '#shared/users/pin'
import { mayCall } from '#shared/users/roles'
import { terminal } from '../transport'
import { untilAnswered } from '../transport/until-answered'
import { useDrawers } from './drawers'
import { untilNextTry } from './next-try'
import { useSession, useUser } from './session'

/** Caches the approvers, so that the next form can show them immediately. The `last` approver is selected by default. */
const useApprovers = create<{ approvers?: readonly Approver[]; last?: string }>(() => ({}))

/** Whether the signed-in user needs a supervisor's approval for `step`. */
export function needsApproval(step: StepName, given?: ApprovalFacts): boolean {
  const session = useSession.getState()
  const role = session.status === 'signed-in' ? session.user.role : undefined
  return takesApproval(step, given) && !mayCall('manager', role)
}

/**
 * Gets a supervisor's approval within a form, when the user's own role is not sufficient.
 * @param step the step that the form requests
 * @param given what the step gives away, if that determines whether approval is needed
 * @returns `fields` for `ApprovalFields`, and an `approve` function. `approve` resolves to the approval to send with the
 * step, or to undefined if none is needed. It rejects with a `CallFailure`: `PIN_WRONG`, `PIN_LOCKED` or `PIN_NOT_SET`.
 */
export function useSupervisor(step: StepName, given?: ApprovalFacts) {
  const user = useUser()
  const isNeeded = takesApproval(step, given) && !mayCall('manager', user?.role)
  const { approvers, last } = useApprovers()
  const [typed, setTyped] = useState<{ username: string; pin: string; reason?: string }>({
    username: '',
    pin: '',
  })
  const stepAlone = stepsAlone.find(candidate => candidate === step)
  const mayBeAlone = useDrawers(venue => venue?.rules.goesOnAlone === true) && stepAlone !== undefined
  const usual = approvers?.find(({ username }) => username === last) ?? approvers?.[0]
  const by = {
    ...typed,
    username: typed.username || (usual?.username ?? (mayBeAlone && approvers ? nobody : '')),
  }
  const isAlone = by.username === nobody
  const reason = by.reason?.trim() ?? ''
  const asked: 'reason' | 'pin' = isAlone ? 'reason' : 'pin'
  const isTyped = isAlone ? reason !== '' : pin.safeParse(by.pin).success

  useEffect(() => {
    if (!isNeeded) return
    const form = new AbortController()
    void readApprovers(form.signal)
    return () => form.abort()
  }, [isNeeded])

  return {
    isNeeded,
    admitted: given?.admitted,
    /** The input that is still missing. */
    missing: isNeeded && !isTyped ? asked : undefined,
    fields: { approvers, mayBeAlone, value: by, onValue: setTyped },
    /** @param about the order or basket that the approval is for */
    approve: async (about: string): Promise<string | undefined> => {
      if (!isNeeded) return undefined
      if (isAlone && stepAlone)
        return (await terminal.approvals.goOnAlone({ reason, for: stepAlone, about })).approval
      const { approval } = await terminal.approvals
        .give({ username: by.username, pin: by.pin, for: step, about })
        .catch((failure: unknown) => {
          setTyped(({ username }) => ({ username, pin: '' }))
          throw failure
        })
      useApprovers.setState({ last: by.username })
      return approval
    },
  }
}

/** Reloads the approvers, and retries while the form is open. */
async function readApprovers(isClosed: AbortSignal): Promise<void> {
  await untilAnswered(
    async () => {
      if (!isClosed.aborted) useApprovers.setState({ approvers: await terminal.approvals.approvers() })
    },
    { now: Date.now, wait: untilNextTry },
  )
}
