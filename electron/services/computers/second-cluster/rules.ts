import type { SecondCluster } from '#shared/computers/second-cluster'
import { type Choice, type Heard, isSigned, markOf } from '../../../terminal/discovery/messages'

/** A choice that this till has made or verified, with the admin's username. */
export type OwnChoice = Choice & { by: string }

/** What one till knows while it hears a second cluster. All statements are fresh and trusted. */
export interface Encounter {
  cluster: string
  other: string
  /** The other tills of this cluster, and the tills of the other cluster. */
  ours: readonly Heard[]
  theirs: readonly Heard[]
  choice?: OwnChoice | undefined
}

/** Deals with one other cluster at a time, and keeps the choice only for as long as that cluster responds. */
export function encounterOf(
  cluster: string,
  heard: readonly Heard[],
  before?: Encounter,
): Encounter | undefined {
  const of = (id: string | undefined) => heard.filter(till => till.cluster === id)
  const goesOn = before?.cluster === cluster && of(before.other).length > 0
  if (before && !goesOn) return undefined
  const other = before?.other ?? heard.find(till => till.cluster !== cluster)?.cluster
  return other === undefined ? undefined : { ...before, cluster, other, ours: of(cluster), theirs: of(other) }
}

const choicesIn = ({ cluster, other, ours, theirs }: Encounter): Choice[] =>
  [...ours, ...theirs]
    .flatMap(({ choice }) => choice ?? [])
    .filter(({ keep, drop }) => (keep === cluster ? drop === other : keep === other && drop === cluster))

type Decision = Pick<Choice, 'keep' | 'drop' | 'round' | 'among'>

/** The text that the admin's key signs. */
export const textOf = ({ keep, drop, round, among }: Decision): string =>
  JSON.stringify([keep, drop, round, among])

/** A decision that replaces all earlier ones, for the tills that are running now. */
export function decisionIn(encounter: Encounter, keepsThis: boolean, exchangeKey: string): Decision {
  const { cluster, other, ours, theirs, choice } = encounter
  return {
    keep: keepsThis ? cluster : other,
    drop: keepsThis ? other : cluster,
    round: Math.max(choice?.round ?? 0, ...choicesIn(encounter).map(({ round }) => round)) + 1,
    among: [exchangeKey, ...[...ours, ...theirs].map(till => till.exchangeKey)].map(markOf),
  }
}

/**
 * Adopts a later choice from another till, but only if one of this cluster's own admins signed it during this encounter.
 * A till's word is not enough, because whoever has a computer can make themselves an admin in its copy of the data.
 * @param admins the usernames of the active admins, by their public keys
 */
export function choiceAfter(
  encounter: Encounter,
  exchangeKey: string,
  admins: ReadonlyMap<string, string>,
): OwnChoice | undefined {
  let latest = encounter.choice
  for (const choice of choicesIn(encounter)) {
    const { round, among, userKey, signature } = choice
    const by = admins.get(userKey)
    if (by === undefined || round <= (latest?.round ?? 0) || !among.includes(markOf(exchangeKey))) continue
    if (isSigned('choice', textOf(choice), userKey, signature)) latest = { ...choice, by }
  }
  return latest
}

/** A choice takes effect once the other cluster states the same one, and no till of either cluster states the opposite. */
function stateOf(encounter: Encounter, { keep, round }: Choice) {
  const opposed = choicesIn(encounter).filter(other => other.keep !== keep)
  if (opposed.some(other => other.round >= round)) return 'contradicted'
  return opposed.length === 0 && choicesIn({ ...encounter, ours: [] }).length > 0 ? 'agreed' : 'waiting'
}

/**
 * A till that is selling stops only when its cluster has given way. A till that is starting also waits, unless its cluster
 * is already selling or an admin has chosen to keep it.
 */
export function statusOf(encounter: Encounter, isStarting: boolean): SecondCluster {
  const { cluster, ours, theirs, choice: own } = encounter
  const choice: SecondCluster['choice'] = own && {
    keep: own.keep === cluster ? 'this' : 'other',
    by: own.by,
    state: stateOf(encounter, own),
  }
  const isKept = choice?.keep === 'this' && choice.state !== 'contradicted'
  const isHeld = isStarting && !isKept && !ours.some(({ isSelling }) => isSelling)
  return {
    tills: theirs.map(({ terminalId, host, address }) => ({ terminalId, host, address })),
    isSelling: theirs.some(({ isSelling }) => isSelling),
    isStopped: isHeld || hasGivenWay({ choice }),
    choice,
  }
}

export const hasGivenWay = (status: Pick<SecondCluster, 'choice'> | undefined): boolean =>
  status?.choice?.state === 'agreed' && status.choice.keep === 'other'

/** The tills that the kept cluster invites: those that have accepted the choice. */
export function tillsToInvite(encounter: Encounter): Heard[] {
  const { cluster, theirs, choice } = encounter
  const isKept = choice?.keep === cluster && stateOf(encounter, choice) === 'agreed'
  return isKept ? theirs.filter(till => till.choice?.keep === cluster) : []
}
