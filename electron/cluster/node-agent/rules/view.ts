import { computerName } from '#shared/computers/name'
import type { Stop, Topology, VenueComputer } from '#shared/computers/topology'
import { heirIn } from './heir'
import { silentMembers } from './may-start'
import { nextStep } from './next-step'
import { dataKeepersIn, entryOf, idsIn, majorityIn, memberOf, type Roster, votersIn } from './roster'
import { isServing, leaderIn, nodeOf, type Sight } from './word'

/** The address and time at which this computer last heard from each of the others. */
export type LastHeard = Record<string, { address: string; at?: string | undefined }>

export const nameIn = (roster: Roster, id: string): string => computerName(entryOf(roster, id))

/** @param ownStop the reason why this computer cannot sell, regardless of the others */
export function topologyIn(sight: Sight, lastHeard: LastHeard, ownStop?: Stop): Topology {
  const { roll: roster } = sight
  const { votes, isChosen } = roster.generation.wish
  const voters = votersIn(roster)
  const leader = leaderIn(sight)
  const serving = voters.filter(id => isServing(sight, id)).length
  const canSell = !ownStop && serving > 0
  const computers = idsIn(roster).map(id => computerIn(sight, id, lastHeard[id]))
  const heir = ownStop ? undefined : heirIn(sight)
  return {
    way: voters.length > 1 ? 'three' : computers.some(({ role }) => role === 'copy') ? 'copy' : 'one',
    isShared: true,
    canSell,
    mayFail: canSell ? Math.max(0, serving - majorityIn(roster)) : 0,
    votes,
    isChanging:
      leader !== undefined &&
      (nextStep(sight, leader) !== undefined || computers.some(({ node }) => node === 'copying')),
    asksForVotes: !isChosen && dataKeepersIn(roster).length >= 3,
    computers,
    shutOut: roster.struck
      .map(id => ({ id, name: nameIn(roster, id), till: entryOf(roster, id).till }))
      .filter(({ till }) => !till || !computers.some(other => other.till === till)),
    ...(!canSell && { stop: ownStop ?? stopIn(sight) }),
    ...(heir && {
      heir: { name: nameIn(roster, heir), isThis: heir === sight.me, until: nodeOf(sight, heir)?.ledAt },
    }),
  }
}

function computerIn(sight: Sight, id: string, heard: LastHeard[string] | undefined): VenueComputer {
  const { roll: roster, words, reached } = sight
  const { till, version } = entryOf(roster, id)
  const [member, node, said] = [memberOf(roster, id), nodeOf(sight, id), words.get(id)]
  const leading = nodeOf(sight, leaderIn(sight) ?? '')
  const hasAll = member && (node?.index ?? reached[member.memberId] ?? 0) >= member.since
  return {
    id,
    name: nameIn(roster, id),
    till,
    version,
    isThis: id === sight.me,
    role: member?.votes ? 'voter' : hasAll ? 'copy' : 'till',
    keepsData: roster.keepsData[id]?.is ?? false,
    isOn: said !== undefined,
    heardAt: said ? undefined : heard?.at,
    address: heard?.address,
    node: said && member && (node?.state ?? 'copying'),
    problem: node?.problem,
    isInDrill: node?.isInDrill,
    behind: node && leading && Math.max(0, leading.earlierIndex - node.index),
    reaches: Object.keys(said?.reaches ?? {}),
  }
}

function stopIn(sight: Sight): Stop {
  const { roll: roster, words } = sight
  const names = (ids: string[]) => ids.map(id => nameIn(roster, id))
  const voters = votersIn(roster)
  const isDamaged = (id: string) =>
    roster.struck.includes(id) || ['lost', 'failing'].includes(nodeOf(sight, id)?.state ?? '')
  const sound = voters.filter(id => !isDamaged(id))
  const off = sound.filter(id => !words.has(id))
  const needed = majorityIn(roster) - (sound.length - off.length)
  if (needed > off.length) return { is: 'damaged', names: names(voters.filter(isDamaged)) }
  if (needed > 0) return { is: 'switch-on', names: names(off), needed }
  const asking = voters.map(id => nodeOf(sight, id)).find(node => node?.state === 'asking')
  const silent = silentMembers(sight)
  return asking && silent.length > 0
    ? { is: 'asking', names: names(silent), since: asking.ledAt }
    : { is: 'starting' }
}
