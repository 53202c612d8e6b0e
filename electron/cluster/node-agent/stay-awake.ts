import { platform } from '../../platform/os'
import type { WakeLock } from '../../platform/os/model'
import type { NodeAgentDependencies } from './parts'
import { dataKeepersIn, idsIn, type Roster } from './rules/roster'

export const isDependedOn = (roster: Roster, id: string): boolean =>
  dataKeepersIn(roster).includes(id) && idsIn(roster).length > 1

/** @returns a check that keeps this computer awake for as long as it holds the data of other computers' tills */
export function stayAwake({
  identity,
  memory,
  log,
}: Pick<NodeAgentDependencies, 'identity' | 'memory' | 'log'>) {
  let lock: WakeLock | undefined
  return async (): Promise<void> => {
    if (!isDependedOn(memory.now.roll, identity.id)) {
      lock?.release()
      lock = undefined
    } else if (!lock) {
      lock = await platform.session.keepAwake('Other tills depend on this computer')
      if (lock.isHeld === true)
        log.info({ 'event.action': 'staying-awake' }, 'keeping this computer awake for the other tills')
      else log.warn({ 'event.action': 'may-sleep' }, 'the system may put this computer to sleep')
    }
  }
}
