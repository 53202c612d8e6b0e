import { cp, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { isAnotherVenue, readVenueMarks, type VenueMarks } from '../../../checks/audit/venue-marks'
import { clusterFolder, keptIn, lastTillFolder } from '../../../cluster/data-folder'
import type { Connection } from '../../../cluster/etcd/model'
import { type Replica, restoreEpochIn } from '../../../data/replica'
import type { Log } from '../../../platform/logging/log'
import { isRunning } from '../../../terminal/presence'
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
  const seen = await kept.clusterSeen.read()
  // Two clusters of one venue can give the same number to different tills. The other one has already run in this cluster.
  const isInUse = venue.clusterId !== undefined && record?.comparedWith === venue.clusterId
  if (isInUse && record?.ticketKeys && seen && seen !== venue.clusterId) return false

  // The till, or its key, may be newer than the backup.
  const houseId = venue.houseId && (await venueOfJournal(ownDir, log))
  if (houseId && houseId === venue.houseId) return true
  // A venue gets a new id if it is restored from a backup below format version 5.
  if (houseId) return !record && (await hasSoldFor(venue, ownDir)) ? undefined : false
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

/** The subfolders that may hold a till, the most recently started first. The id of a start begins with its time. */
async function tillFoldersIn(dataDir: string): Promise<string[]> {
  const names = await readdir(join(dataDir, 'clusters')).catch(() => [])
  const folders = await Promise.all(
    ['', ...names.map(name => `clusters/${name}`)].map(async folder => ({
      folder,
      life: (await keptIn(join(dataDir, folder)).lastLife.read()) ?? '',
    })),
  )
  return folders.sort((a, b) => b.life.localeCompare(a.life)).map(({ folder }) => folder)
}

/**
 * The subfolder of this computer's till for a venue, or undefined if a new till is needed.
 * @param isTaken whether another computer uses the number of the till in a folder
 * @throws DataFolderFailure if the last-used identity is unreadable
 */
export async function tillFolderFor(
  venue: VenueIdentity,
  { dataDir, folder = '', log }: IdentityFolders,
  isTaken?: (ownDir: string) => Promise<boolean>,
) {
  const last = await lastTillFolder(dataDir, folder)
  const belongs = await belongsTo(venue, join(dataDir, last), log)
  if (belongs) return last
  for (const other of await tillFoldersIn(dataDir)) {
    const ownDir = join(dataDir, other)
    if (other === last || !(await belongsTo(venue, ownDir, log).catch(() => false))) continue
    if (!(await isTaken?.(ownDir))) return other
  }
  return belongs === false ? undefined : last
}

/** A new till takes over the change journal of this computer's till whose number was given to another, and hands it in. */
async function inheritJournals(venue: VenueIdentity, { dataDir, log }: IdentityFolders, heir: string) {
  if (!venue.houseId || (await keptIn(join(dataDir, heir)).terminalId.read())) return
  for (const folder of await tillFoldersIn(dataDir)) {
    const ownDir = join(dataDir, folder)
    if (folder === heir || (await venueOfJournal(ownDir, log)) !== venue.houseId) continue
    if ((await belongsTo(venue, ownDir, log).catch(() => undefined)) === false)
      await cp(join(ownDir, 'changes'), join(dataDir, heir, 'changes'), { recursive: true })
  }
}

/**
 * Chooses where the till keeps its files for this cluster's venue, and records the choice for commands. A computer that
 * rejoins its venue continues as the till that it was, unless another computer has that number, as the original of a
 * clone does.
 * @param elsewhere the tills of the other computers in the roster, whether or not they are running
 * @returns the path
 */
export async function chooseOwnDir(
  connection: Connection,
  folders: IdentityFolders,
  elsewhere: readonly (string | undefined)[] = [],
): Promise<string> {
  const { dataDir, folder = '', log } = folders
  const [marks, { clusterId }] = await Promise.all([readVenueMarks(connection), readRestoreEpoch(connection)])
  async function isTaken(ownDir: string): Promise<boolean> {
    const terminalId = (await keptIn(ownDir).terminalId.read()) ?? ''
    return elsewhere.includes(terminalId) || isRunning(connection, terminalId)
  }
  const last = await lastTillFolder(dataDir, folder)
  // Without a subfolder, this computer has not joined another.
  const chosen =
    (await tillFolderFor({ ...marks, clusterId }, folders, folder ? isTaken : undefined)) ??
    clusterFolder(clusterId, connection.namespace, last)
  await inheritJournals({ ...marks, clusterId }, folders, chosen)
  if (chosen !== last) {
    const { tillFolders } = keptIn(dataDir)
    await tillFolders.write({ ...(await tillFolders.read()), [folder]: chosen })
    log.warn(
      { 'event.action': 'till-folder-changed', 'file.path': join(dataDir, chosen) },
      'the till is switching to the files that it keeps for this cluster’s venue',
    )
  }
  return join(dataDir, chosen)
}

export { isAnotherVenue, readVenueMarks }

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
