import { membersIn } from './roster'
import { leaderIn, nodeOf, type Sight } from './word'

/** The current leader, even if only another computer can reach it. */
export const anyLeaderIn = (sight: Sight): string | undefined =>
  leaderIn(sight) ?? [...sight.words.values()].find(({ leader }) => leader)?.leader

/** If there is no leader, returns the responding computer with the most up-to-date log. This computer wins ties. */
export function heirIn(sight: Sight): string | undefined {
  if (anyLeaderIn(sight)) return undefined
  const logs = membersIn(sight.roll).flatMap(({ computer, since }) => {
    const { index = 0, state } = nodeOf(sight, computer) ?? {}
    return index > 0 && index >= since ? { computer, index, fails: Number(state === 'failing') } : []
  })
  const isThis = (computer: string) => Number(computer === sight.me)
  // A node that fails to start must not prevent a healthy one from taking over.
  return logs.sort(
    (a, b) => a.fails - b.fails || b.index - a.index || isThis(b.computer) - isThis(a.computer),
  )[0]?.computer
}
