import { type NodeAgent, requireNodeAgent } from '../../cluster/node-agent'
import { type Clock, instantOf } from '../../platform/clock'
import { restoredStep } from '../backups'

/**
 * Makes this computer the primary. The tills treat this as a restore, and replay any missing changes from their journals.
 * @param seen the highest revision that this till has seen
 * @throws Refusal `COMPUTERS_REFUSED`
 */
export async function takeOver(
  of: NodeAgent | undefined,
  { by, seen, clock }: { by: string; seen?: number | undefined; clock: Clock },
): Promise<void> {
  const nodeAgent = requireNodeAgent(of)
  const { heir, computers } = nodeAgent.state().house
  const at = instantOf(clock)
  const restored = { at, by, takenAt: heir?.until ?? at, recovers: true, isTakeOver: true }
  const name = computers.find(({ isThis }) => isThis)?.name ?? by
  await nodeAgent.ask('takeOver', { seen, owed: restoredStep(restored, { name, revision: seen ?? 0 }) })
}
