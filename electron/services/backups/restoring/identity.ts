import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { isAnotherVenue, readVenueMarks, type VenueMarks } from '../../../checks/audit/venue-marks'
import { clusterFolder, keptIn, lastTillFolder } from '../../../cluster/data-folder'
import type { Connection } from '../../../cluster/etcd/model'
import { type Replica, restoreEpochIn } from '../../../data/replica'
import type { Log } from '../../../platform/logging/log'
import { createSigner } from '../../codes'
import { doneIn, journalName } from '../../selling'
import { openChangeJournal } from '../changes/journal'
import { readRestoreEpoch } from '../recovery/restore-epoch'

/** A data folder has one till for each venue that it has belonged to, each in its own subfolder. */
interface IdentityFolders {
  dataDir: string
  /** The subfolder specified in the till's connection settings. Default: the data folder itself. */
  folder?: string | undefined
  log: Log
}

/** `clusterId` is absent for a backup. */
type VenueIdentity = VenueMarks & { clusterId?: string }

/**
 * Whether the till in `ownDir` belongs to a venue, or undefined if there is no evidence. Paths and computer names prove
 * nothing: they change, and a replacement computer often inherits them.
 */
export async function belongsTo(
  venue: VenueIdentity,
  ownDir: string,
  log: Log,
): Promise<boolean | undefined> {
  const kept = keptIn(ownDir)
  const terminalId = await kept.terminalId.read()
  if (terminalId === undefined) return undefined
  const record = venue.tills.find(till => till.terminalId === terminalId)
  const ownKey = await kept.ticketKey
    .read()
    .then(key => key && createSigner(terminalId, key).publicKey)
    .catch(() => undefined)
  if (record?.ticketKeys?.some(({ publicKey }) => publicKey === ownKey)) return true

  // The till, or its key, may be newer than the backup.
  const houseId = venue.houseId && (await venueOfJournal(ownDir, log))
  if (houseId && houseId === venue.houseId) return true
  // A venue gets a new id if it is restored from a backup below format version 5.
  if (houseId) return !record && (await hasSoldFor(venue, ownDir)) ? undefined : false
  const seen = await kept.clusterSeen.read()
  if (seen && seen === venue.clusterId) return undefined
  if (seen && venue.tills.some(({ comparedWith }) => comparedWith === seen)) return true
  return ownKey && record?.ticketKeys ? false : undefined
}

async function venueOfJournal(ownDir: string, log: Log): Promise<string | undefined> {
  for await (const { houseId } of openChangeJournal(ownDir, 'till', log).lastLines()) return houseId
  return undefined
}

/**
 * Whether the till sold tickets for one of the venue's events before the venue got its id. The order's id and the venue's
 * id both start with a timestamp.
 */
async function hasSoldFor({ eventIds, houseId = '' }: VenueIdentity, ownDir: string): Promise<boolean> {
  const known = new Set(eventIds)
  for await (const { order } of doneIn(join(ownDir, journalName)))
    if (order.orderId < houseId && order.lines.some(({ eventId }) => known.has(eventId))) return true
  return false
}

/**
 * The subfolder of this computer's till for a venue, or undefined if a new till is needed. When this computer joins
 * another, the till that uses its own nodes is ignored, because this computer might be a clone of the other.
 * @throws DataFolderFailure if the last-used identity is unreadable
 */
export async function tillFolderFor(venue: VenueIdentity, { dataDir, folder = '', log }: IdentityFolders) {
  const last = await lastTillFolder(dataDir, folder)
  const belongs = await belongsTo(venue, join(dataDir, last), log)
  if (belongs) return last
  const names = await readdir(join(dataDir, 'clusters')).catch(() => [])
  for (const other of [folder, ...names.map(name => `clusters/${name}`)])
    if (other !== last && (await belongsTo(venue, join(dataDir, other), log).catch(() => false))) return other
  return belongs === false ? undefined : last
}

/** Chooses where the till keeps its files for this cluster's venue, and records the choice for commands. @returns the path */
export async function chooseOwnDir(connection: Connection, folders: IdentityFolders): Promise<string> {
  const { dataDir, folder = '', log } = folders
  const [marks, { clusterId }] = await Promise.all([readVenueMarks(connection), readRestoreEpoch(connection)])
  const last = await lastTillFolder(dataDir, folder)
  const chosen =
    (await tillFolderFor({ ...marks, clusterId }, folders)) ??
    clusterFolder(clusterId, connection.namespace, last)
  if (chosen !== last) {
    const { tillFolders } = keptIn(dataDir)
    await tillFolders.write({ ...(await tillFolders.read()), [folder]: chosen })
    log.warn(
      { 'event.action': 'till-folder-changed', 'file.path': join(dataDir, chosen) },
      'the cluster holds a different venue than at the last start; the till is switching to its files for that venue',
    )
  }
  return join(dataDir, chosen)
}

export const marksIn = ({ state }: Replica) => ({
  houseId: restoreEpochIn(state)?.houseId,
  tills: [...state.terminals.values()],
})

/** Calls `leave` when the replica's venue is replaced by another. @returns a function that unsubscribes */
export function onAnotherVenue(replica: Replica, leave: () => void): () => void {
  const own = marksIn(replica)
  return replica.onChange(({ anew }) => {
    if (anew && isAnotherVenue(own, marksIn(replica))) leave()
  })
}
