import type { ReplicaState } from '../../../replica'
import { settingOf } from '../../../replica'

/** Free tickets that every house gives to whoever they fit. */
const usually = ['Carer', 'Child', 'Infant']

/** Names of the price types whose free tickets are no gift: what `config:selling` says, or what stands for it. */
export function freeToAll({ settings }: Pick<ReplicaState, 'settings'>): string[] {
  return settingOf({ settings }, 'selling')?.freeToAll ?? usually
}
