import type { House, HouseComputer } from '#shared/computers/house'
import { computersText } from '../../ui/text/later'

const text = computersText

export const namesOf = (computers: readonly HouseComputer[]): string[] => computers.map(({ name }) => name)

export const votersOf = ({ computers }: House): HouseComputer[] =>
  computers.filter(({ role }) => role === 'voter')

/** Whether the house has enough computers to choose between one vote and three. */
export const hasThree = ({ computers }: House): boolean =>
  computers.filter(({ keepsData }) => keepsData).length >= 3

const isWorking = ({ node }: HouseComputer): boolean => node === 'leads' || node === 'follows'

/** Which way the house runs, and what may fail. */
export function waySentence(house: House): string {
  if (house.way === 'three') return house.mayFail > 0 ? text.way.three : text.way.short
  const [main = ''] = namesOf(votersOf(house))
  const copy = house.computers.find(({ role }) => role === 'copy')
  return copy ? text.way.copy(main, copy.name) : text.way.one(main)
}

/** The one next step that would make the house safer. */
export function saferSentence(house: House): string {
  const silent = house.computers.filter(({ role, isOn }) => role !== 'till' && !isOn)
  if (silent.length > 0) return text.safer.switchOn(namesOf(silent))
  if (house.isChanging) return text.safer.changing
  if (house.way === 'one') return text.safer.second
  if (!hasThree(house)) return text.safer.third
  return house.way === 'three' ? text.safer.fire : text.safer.votes
}

export type Act = keyof typeof text.acts

/** What an admin can do with a computer now, without stopping the house. */
export function actsFor(house: House, computer: HouseComputer): Act[] {
  if (!house.isShared || !house.canSell || computer.isThroughFirst) return []
  const { role, keepsData, isOn, isThis } = computer
  const isMain = role === 'voter' && votersOf(house).length === 1
  const offered: Record<Act, boolean> = {
    drill: isWorking(computer) && (role !== 'voter' || house.mayFail > 0),
    main: keepsData && isOn && !isMain,
    keep: !keepsData,
    release: keepsData && !isMain,
    replace: !isThis && !isMain,
    stolen: !isThis && !isMain,
  }
  return (Object.keys(offered) as Act[]).filter(act => offered[act])
}
