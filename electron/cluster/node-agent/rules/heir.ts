import { membersIn } from './roster'
import { leaderIn, nodeOf, type Sight } from './word'

/** The computer that leads, also where only another computer hears it. */
export const anyLeaderIn = (sight: Sight): string | undefined =>
  leaderIn(sight) ?? [...sight.words.values()].find(({ leader }) => leader)?.leader

/** While nobody leads: the computer whose log goes furthest among those that answer. Of equal ones, this computer. */
export function heirIn(sight: Sight): string | undefined {
  if (anyLeaderIn(sight)) return undefined
  const logs = membersIn(sight.roll).flatMap(({ computer, since }) => {
    const { index = 0, state } = nodeOf(sight, computer) ?? {}
    return index > 0 && index >= since ? { computer, index, fails: Number(state === 'failing') } : []
  })
  const isThis = (computer: string) => Number(computer === sight.me)
  // A node that does not start must not keep a sound one from taking over.
  return logs.sort(
    (a, b) => a.fails - b.fails || b.index - a.index || isThis(b.computer) - isThis(a.computer),
  )[0]?.computer
}
