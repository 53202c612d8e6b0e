import { useDrawers } from '../../../stores/drawers'
import { useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { useRead } from '../../../ui/use-latest'

/**
 * Decides who witnesses cash going into or out of the safe.
 * @returns a function that gives the props for `ApprovalFields`, or undefined if the amount needs no witness or nobody
 * else could be one
 */
export function useWitness() {
  const me = useUser()?.username
  const fromMinor = useDrawers()?.rules.witnessFromMinor ?? Number.POSITIVE_INFINITY
  const { answer = [] } = useRead(() => terminal.approvals.approvers())
  const approvers = answer.filter(({ username }) => username !== me)
  return (minor: number, { username, pin }: { username: string; pin: string }) =>
    approvers[0] && minor >= Math.max(1, fromMinor)
      ? { approvers, value: { username: username || approvers[0].username, pin } }
      : undefined
}
