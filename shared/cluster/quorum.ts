/** Counts the voting nodes. `needed` of them must be reachable for any write to succeed. */
export function quorumOf(nodes: readonly { votes: boolean; answers: boolean }[]) {
  const voters = nodes.filter(({ votes }) => votes)
  return {
    voters: voters.length,
    answering: voters.filter(({ answers }) => answers).length,
    needed: majorityOf(voters.length),
  }
}

/** The quorum: how many of the `voters` must be reachable for any write to succeed. */
export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1
