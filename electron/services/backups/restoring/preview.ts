import { join } from 'node:path'
import type { RestorePreview } from '#shared/backups/restoring'
import type { CheckedBackup } from '../../../checks/audit/checker-process'
import { isAnotherVenue, readAllSequences, type VenueInBackup } from '../../../checks/audit/venue-marks'
import { keptIn, lastTillFolder } from '../../../cluster/data-folder'
import { ClusterFailure, type Connection } from '../../../cluster/etcd/model'
import { type ReplicaState, venueOf } from '../../../data/replica'
import type { Log } from '../../../platform/logging/log'
import type { Uses } from '../../../terminal/uses'
import { belongsTo, marksIn, tillFolderFor } from './identity'
import { type Laters, laterInChanges, laterInSales, laterInVenue, tally } from './lacks'
import { computersRunning } from './running-elsewhere'

/**
 * Previews the effect of restoring a backup onto a data folder's own nodes.
 * @param running absent if no venue is running on those nodes
 */
export async function previewOf(
  { house: venue, orders, violations }: CheckedBackup,
  { dataDir, folder: usual, log }: { dataDir: string; folder?: string | undefined; log: Log },
  running?: Uses<'connection' | 'replica'>,
): Promise<RestorePreview> {
  const isForeign = running
    ? isAnotherVenue(venue, marksIn(running.replica))
    : (await belongsTo(venue, join(dataDir, await lastTillFolder(dataDir, usual)), log)) === false
  const live = isForeign ? undefined : running
  const inVenue = live && (await laterInVenue(venue, live.connection).catch(unlessSilent))

  const folder = await tillFolderFor(venue, { dataDir, folder: usual, log })
  const ownDir = folder === undefined ? undefined : join(dataDir, folder)
  const ownId = ownDir && (await keptIn(ownDir).terminalId.read())
  const inJournal =
    ownDir && ((await laterInChanges(venue, ownDir, log)) ?? (await laterInSales(venue, ownDir)))
  const journaled: Laters = inJournal || new Map()

  // Do not wait for a till that was written off or has never run.
  const tills = (live ? marksIn(live.replica) : venue).tills
    .filter(({ terminalId, hostedBy, comparedWith }) => terminalId !== ownId && !hostedBy && comparedWith)
    .map(({ terminalId, name }) => ({
      terminalId,
      name,
      isOn: inVenue && live.replica.state.presences.has(terminalId),
    }))
  return {
    houseName: venue.name,
    lastAt: venue.lastAt,
    orders,
    violations,
    replaces: isForeign ? { houseName: running && venueOf(running.replica.state)?.name } : undefined,
    runningOn: live ? undefined : await computersRunning(venue, log),
    comesBack: venue.houseId === undefined ? 'sales' : 'changes',
    knownFrom: inVenue ? 'house' : inJournal ? 'journal' : 'nothing',
    lacks: tally(inVenue ?? journaled, journaled),
    hasMore: inVenue && (await hasMore(venue, live.connection).catch(unlessSilent)),
    aside: inVenue && putAsideBy(inVenue, live.replica.state),
    tills,
  }
}

async function hasMore(backup: VenueInBackup, connection: Connection): Promise<boolean> {
  const now = await readAllSequences(connection)
  return Object.entries(backup.ledgers).some(
    ([till, { lastAudit }]) => lastAudit > (now[till]?.lastAudit ?? 0),
  )
}

function putAsideBy(laters: Laters, { baskets }: ReplicaState): RestorePreview['aside'] {
  const made = new Set([...laters.values()].map(({ basketId }) => basketId))
  return [...baskets.values()].flatMap(({ value: { basketId, aside, lines } }) =>
    aside && made.has(basketId) ? { customerName: aside.customerName, tickets: lines.length } : [],
  )
}

/** An unreachable cluster can be restored too. */
function unlessSilent(error: unknown): undefined {
  if (!(error instanceof ClusterFailure)) throw error
}
