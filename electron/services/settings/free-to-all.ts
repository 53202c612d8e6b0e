import { type ReplicaState, settingOf } from '../../replica'
import { firstNames } from './first-names'

/** The default price types whose free tickets go to everybody who qualifies. */
const usually = ['Carer', 'Child', 'Infant']

/** Names of the price types whose free tickets are not comps: from `config:selling`, or the defaults. */
export function freeToAll({ settings }: Pick<ReplicaState, 'settings'>): string[] {
  const { carer, child, infant } = firstNames({ settings })
  return settingOf({ settings }, 'selling')?.freeToAll ?? [...new Set([carer, child, infant, ...usually])]
}
