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

/** A data folder has one till for each venue that it has been in, each in its own subfolder. */
interface IdentityFolders {
  dataDir: string
  /** The subfolder that the till's access names. Default: the data folder itself. */
  folder?: string | undefined
  log: Log
}

/** `clusterId` is absent for a backup. */
type VenueIdentity = VenueMarks & { clusterId?: string }

/**
 * Whether the till in `ownDir` belongs to a venue; undefined if nothing tells. Paths and computer names prove nothing:
 * they change, and a new computer often gets those of the one that it replaces.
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

  // The till, or its key, may be younger than the backup.
  const houseId = venue.houseId && (await venueOfJournal(ownDir, log))
  if (houseId && houseId === venue.houseId) return true
  // A venue that went back to a backup below level 5 has a new id.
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

/** Whether the till sold for one of the venue's events before the venue got its id. Both ids begin with their time. */
async function hasSoldFor({ eventIds, houseId = '' }: VenueIdentity, ownDir: string): Promise<boolean> {
  const known = new Set(eventIds)
  for await (const { order } of doneIn(join(ownDir, journalName)))
    if (order.orderId < houseId && order.lines.some(({ eventId }) => known.has(eventId))) return true
  return false
}

/**
 * The subfolder with this computer's till in a venue; undefined if it needs a new one. A computer that joins another does
 * not look at the till of its own nodes, since it may be a clone of that computer.
 * @throws DataFolderFailure if the identity that was last in use is unreadable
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

/** Chooses where the till keeps its files in this cluster's venue, and notes that for commands. @returns the path */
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

/** Calls `leave` when another venue has taken the place of the replica's. @returns a function that stops this */
export function onAnotherVenue(replica: Replica, leave: () => void): () => void {
  const own = marksIn(replica)
  return replica.onChange(({ anew }) => {
    if (anew && isAnotherVenue(own, marksIn(replica))) leave()
  })
}
