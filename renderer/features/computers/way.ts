import { lacksThirdVoter, type Topology, type VenueComputer } from '#shared/computers/topology'
import { computersText } from '../../ui/text/later'
import { missingIn } from './holders'

const text = computersText

export const namesOf = (computers: readonly VenueComputer[]): string[] => computers.map(({ name }) => name)

export const votersOf = ({ computers }: Topology): VenueComputer[] =>
  computers.filter(({ role }) => role === 'voter')

/** Whether the venue has enough computers to choose between one voting node and three. */
export const hasThree = ({ computers }: Topology): boolean =>
  computers.filter(({ keepsData }) => keepsData).length >= 3

export const isWorking = ({ node }: VenueComputer): boolean => node === 'leads' || node === 'follows'

/** Describes the venue's cluster mode and the failures it can tolerate. */
export function waySentence(topology: Topology): string {
  if (topology.way === 'three' && !topology.canSell) return text.way.stopped
  if (topology.way === 'three') return topology.mayFail > 0 ? text.way.three : text.way.short
  const [main = ''] = namesOf(votersOf(topology))
  const copy = topology.computers.find(({ role }) => role === 'copy')
  return copy ? text.way[copy.isOn ? 'copy' : 'copyOff'](main, copy.name) : text.way.one(main)
}

/** The next step that would make the venue more resilient. */
export function saferSentence(topology: Topology): string {
  // The outage banner already explains what to do.
  if (topology.stop) return ''
  const silent = topology.computers.filter(({ role, isOn }) => role !== 'till' && !isOn)
  const spare = topology.computers.find(({ role, keepsData, isOn }) => role === 'till' && keepsData && isOn)
  if (silent[0] && spare) return text.safer.spare(silent[0].name, spare.name)
  if (silent.length > 0) return text.safer.switchOn(namesOf(silent))
  if (topology.isChanging) return text.safer.changing
  if (lacksThirdVoter(topology.computers)) return text.safer.two
  // After a failover, the old primary becomes the standby as soon as it is switched on.
  const missing = missingIn(topology)
  if (topology.way === 'one') return missing.length > 0 ? text.safer.switchOn(missing) : text.safer.second
  if (!hasThree(topology)) return text.safer.third
  return topology.way === 'three' ? text.safer.fire : text.safer.votes
}

/** Whether sales would stop without this computer. */
export const isNeeded = (topology: Topology, computer: VenueComputer): boolean =>
  computer.role === 'voter' && isWorking(computer) && topology.mayFail === 0

export type ComputerAction = keyof typeof text.acts

/** The admin actions that are currently available. Only revoking a stolen computer's access is allowed to stop sales. */
export function actsFor(topology: Topology, computer: VenueComputer): ComputerAction[] {
  if (!topology.isShared || !topology.canSell || computer.isThroughFirst) return []
  const { role, keepsData, isOn, isThis } = computer
  const isMain = role === 'voter' && votersOf(topology).length === 1
  const isSpare = !isNeeded(topology, computer)
  const offered: Record<ComputerAction, boolean> = {
    drill: isWorking(computer) && isSpare,
    main: keepsData && isOn && !isMain,
    keep: !keepsData,
    release: keepsData && isSpare,
    replace: !isThis && isSpare,
    stolen: !isThis && !isMain,
  }
  return (Object.keys(offered) as ComputerAction[]).filter(act => offered[act])
}
