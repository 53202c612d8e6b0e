import { dataKeepersIn, membersIn, votersIn } from './roster'
import { isServing, nodeOf, type Sight } from './word'

/** One membership change. `wait` means that a change is due, but this computer's node is not ready for it. */
export interface MembershipAction {
  is: 'add' | 'promote' | 'remove' | 'hand-over' | 'wait'
  computer: string
}

/**
 * The next step from etcd's current membership towards the desired one. The leader never removes itself, and etcd allows
 * only one learner at a time.
 */
export function nextStep(sight: Sight, leader: string): MembershipAction | undefined {
  const { roll: roster } = sight
  const voters = votersIn(roster)
  const copy = membersIn(roster).find(({ votes }) => !votes)?.computer
  const wanted = wantedIn(sight, leader, copy)
  const whenReady = (is: MembershipAction['is'], computer: string): MembershipAction => ({
    is: isServing(sight, computer) ? is : 'wait',
    computer,
  })

  // Remove a dead voter before adding its replacement, because a fourth member would raise the quorum size.
  const gone = membersIn(roster).find(
    ({ computer }) =>
      computer !== leader && (roster.struck.includes(computer) || nodeOf(sight, computer)?.state === 'lost'),
  )
  if (gone) return { is: 'remove', computer: gone.computer }

  const surplus = voters.filter(id => id !== leader && !wanted.voters.includes(id))
  const silent = surplus.find(id => !isServing(sight, id))
  if (silent) return { is: 'remove', computer: silent }

  const [lacking] = wanted.voters.filter(id => !voters.includes(id))
  if (lacking && lacking === copy) return whenReady('promote', copy)
  if (lacking) return copy ? { is: 'remove', computer: copy } : { is: 'add', computer: lacking }

  if (!wanted.voters.includes(leader))
    return whenReady(
      'hand-over',
      wanted.voters.find(id => isServing(sight, id)) ?? wanted.voters[0] ?? leader,
    )
  if (surplus[0]) return { is: 'remove', computer: surplus[0] }
  if (copy && copy !== wanted.copy) return { is: 'remove', computer: copy }
  return wanted.copy && !copy ? { is: 'add', computer: wanted.copy } : undefined
}

/** A member keeps its membership while its computer is off, but only a running computer is given a node or a vote. */
function wantedIn({ roll: roster, words }: Sight, leader: string, copy: string | undefined) {
  const { votes, main } = roster.generation.wish
  const keepers = dataKeepersIn(roster)
  const voting = votersIn(roster).filter(id => keepers.includes(id))
  const copyFirst = [...keepers.filter(id => id === copy), ...keepers.filter(id => id !== copy)]
  const able = [...new Set([...voting, ...copyFirst.filter(id => words.has(id))])]
  // Two voters are worse than one, so a venue only moves on from one voter when it can get to three.
  if (votes === 3 && (able.length >= 3 || voting.length > 1)) return { voters: able.slice(0, 3) }
  const one = able.includes(main) && words.has(main) ? main : leader
  return { voters: [one], copy: copyFirst.find(id => id !== one && (id === copy || words.has(id))) }
}
