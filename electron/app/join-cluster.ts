import { mkdir } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { newId } from '#shared/base/ids'
import { keptIn } from '../data-folder'
import { createReplica } from '../replica'
import { createBook } from '../terminal/book'
import { withinLevel } from '../terminal/house-level'
import { answerProofs } from '../services/cluster/proof/answering'
import { enrol, stayEnrolled } from '../terminal/enrol'
import { keepPresence } from '../terminal/presence'
import type { TerminalParts } from '../terminal/uses'
import { backUpBeforeUpdate } from './back-up-before-update'
import { loadClient } from './find-cluster'
import { unlessAborted, untilReached } from '../terminal/patience'
import type { Running } from '../terminal/running'
import type { TerminalOptions } from './start-terminal'

/** A terminal that is enrolled in the cluster. All its services are built on these parts. */
export interface Enrolled extends TerminalParts {
  /** The folder with the terminal's files for this cluster. */
  ownDir: string
}

/** Connects to the cluster, waiting for it if necessary, enrols this terminal and loads the replica. */
export async function joinCluster(options: TerminalOptions, running: Running): Promise<Enrolled> {
  const { cluster, access, clock, status, log, signal } = options
  const ownDir = join(options.dataDir, options.folder ?? '')
  await mkdir(ownDir, { recursive: true, mode: 0o700 })
  if (!cluster.nodes) {
    const { untilAdmitted } = await import('../terminal/admission')
    const { inUse, lookForInviter } = access
    await unlessAborted(untilAdmitted({ access: inUse, lookForInviter, status, log, signal }), signal)
  }
  status.starting('Reading what is on sale')
  const { terminalId: id, lastLife } = keptIn(ownDir)
  const { connect } = await loadClient()
  const way = cluster.nodes ? { ...access.inUse(), endpoints: cluster.endpoints } : access.inUse()
  const connection = running.add(connect({ ...way, seed: (await id.read()) ?? ownDir, log }))
  if (cluster.nodes) await unlessAborted(backUpBeforeUpdate(connection, options), signal)
  const replica = running.add(createReplica({ connection, log, now: () => clock.now() }))

  const folder = `${hostname()}:${ownDir}`
  // The folder id is created only when a till joins another cluster, so computers cloned earlier each get their own.
  const dataFolder = cluster.nodes
    ? { folder }
    : { folder, folderId: await keptIn(options.dataDir).folderId() }
  const terminalId = await untilReached(() => enrol(connection, { ...dataFolder, id }, clock), options)
  const own = { connection, replica, terminalId, folder, clock, log }
  const runsNodes = cluster.nodes !== undefined
  const presence = {
    ...own,
    runsNodes,
    version: options.version,
    life: newId(),
    lastLife,
    onBeat: status.beat,
  }
  running.add(await untilReached(() => keepPresence(presence), options))
  running.atEnd(answerProofs(own))
  await unlessAborted(replica.ready, signal)
  running.atEnd(stayEnrolled({ ...own, folder: dataFolder }))
  const guarded = withinLevel(connection, replica)
  const book = createBook({ connection: guarded, terminalId, clock, version: options.version })
  return { terminalId, connection: guarded, replica, book, clock, log, ownDir }
}
