/** Counts the voting nodes. `needed` of them must answer for anything to be written. */
export function quorumOf(nodes: readonly { votes: boolean; answers: boolean }[]) {
  const voters = nodes.filter(({ votes }) => votes)
  return {
    voters: voters.length,
    answering: voters.filter(({ answers }) => answers).length,
    needed: majorityOf(voters.length),
  }
}

/** How many of `voters` nodes must answer for anything to be written. */
export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1
