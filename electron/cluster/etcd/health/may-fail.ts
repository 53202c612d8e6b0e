import { majorityOf } from '#shared/cluster/quorum'

/** A voting member. */
interface Voter {
  answers: boolean
  /** If unknown, the member is assumed to have a computer to itself. */
  computer?: string | undefined
}

/**
 * How many more computers, and how many more nodes, can fail before the quorum is lost. Assumes the worst case, in which
 * the computers with the most nodes fail first. Three nodes on one computer count as one computer.
 * @returns -1 if there is currently no quorum
 */
export function mayFail(voters: readonly Voter[]): { computers: number; nodes: number } {
  const majority = majorityOf(voters.length)
  const answering = voters.filter(voter => voter.answers)
  const spare = answering.length - majority
  const onComputer = new Map<string | object, number>()
  for (const voter of answering) {
    const computer = voter.computer ?? voter
    onComputer.set(computer, (onComputer.get(computer) ?? 0) + 1)
  }
  let left = answering.length
  let computers = -1
  for (const nodes of [...onComputer.values()].sort((a, b) => b - a)) {
    if (left < majority) break
    computers += 1
    left -= nodes
  }
  return { computers: voters.length === 0 ? -1 : computers, nodes: Math.max(-1, spare) }
}
