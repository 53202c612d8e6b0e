import type { Charges } from '#shared/domain/charges'
import { keyspace, levels } from '../keyspace'
import type { ReplicaState } from './state'

type Config = typeof keyspace.config
type Settings = Pick<ReplicaState, 'settings'>

/** A setting as this terminal shows it; undefined where it is absent or unreadable. */
export const settingOf = <Name extends keyof Config>({ settings }: Settings, name: Name) =>
  settings.get(keyspace.config[name].key()) as ReturnType<Config[Name]['read']> | undefined

/** The tax and the fee that the house puts on tickets. */
export function houseCharges(state: Settings): Charges {
  const { tax, fee, roundsEuro } = settingOf(state, 'selling') ?? {}
  return { ...(tax && { tax }), ...(fee && { fee }), ...(roundsEuro && { roundsEuro }) }
}

export const houseLevel = (state: Settings): number => settingOf(state, 'level')?.level ?? levels.first
