import type { ComputerReadiness } from '#shared/cluster/readiness-contract'
import { freeBytes } from '../../../platform/files/free-bytes'
import { platform } from '../../../platform/os'
import { diskWanted } from './till-checks'

/** Reads this computer's settings. Needs no special privileges, and sends nothing over the network. */
export async function lookAtComputer(dataDir: string): Promise<ComputerReadiness> {
  const [free, isClockSet, firewall, wakeLock] = await Promise.all([
    freeBytes(dataDir),
    platform.checks.isClockSynchronised(),
    platform.checks.firewall(process.execPath),
    platform.session.keepAwake('Checking this computer'),
  ])
  wakeLock.release()
  const hasRoom = free >= diskWanted.enough
  return { isClockSet, freeBytes: free, hasRoom, firewall, canStayAwake: wakeLock.isHeld }
}
