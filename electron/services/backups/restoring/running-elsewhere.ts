import { computerName } from '#shared/computers/name'
import { coded } from '#shared/languages/coded'
import type { VenueMarks } from '../../../checks/audit/venue-marks'
import { BackupFailure } from '../../../cluster/etcd/backup/failure'
import type { Log } from '../../../platform/logging/log'
import { listenForTills } from '../../../terminal/discovery/running-tills'

/** Listens for a few seconds for a backup's venue. @returns the names of the computers on which it is running */
export async function computersRunning({ tills }: VenueMarks, log: Log): Promise<string[]> {
  const nameOf = (till: string) => tills.find(({ terminalId }) => terminalId === till)?.name
  const heard = await listenForTills(tills, log)
  return heard.map(({ terminalId: till, host }) => computerName({ host, till, name: nameOf(till) }))
}

/** Guards a restore that would start a second cluster, rather than replace the venue's own. @throws BackupFailure */
export async function expectNotRunning(venue: VenueMarks, log: Log): Promise<void> {
  const computers = await computersRunning(venue, log)
  if (computers.length > 0)
    throw new BackupFailure('failed', coded.backup.venueIsRunning(computers.join(', ')))
}
