import { mkdir } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { Refusal } from '#shared/contract/refusals'
import { untilAnswered } from '../cluster/until-answered'
import { keptIn } from '../data-folder'
import { createBook } from '../terminal/book'
import { createSelling } from '../services/selling/service'
import { holdLimits } from '../services/settings/hold-limits'
import { journalName } from '../services/selling/journal'
import { keepLostSales } from '../services/selling/journal/lost-sales'
import { createSigning, type Signing } from '../services/signing/service'
import { enrol, stayEnrolled } from '../terminal/enrol'
import type { Unattended } from '../services/selling/unattended'
import type { Enrolled } from '../app/join-cluster'
import { Running } from '../terminal/running'

/** A till that runs further terminals in its process. */
export type Host = Enrolled & { signing: Pick<Signing, 'shareWith'> }

export const folderOfHosted = (name: string, host: Host): string => join(host.ownDir, name)

/**
 * Opens a further terminal, such as the unattended one, at its first use. One that was ever used opens at each start,
 * to settle what it left open and to compare its journal with the cluster.
 * @returns a function that gives the terminal, or throws a ClusterFailure; the next call then tries again
 */
export function keepHosted(
  name: string,
  host: Host,
  signal: AbortSignal,
  running: Running,
): () => Promise<Unattended> {
  const dataDir = folderOfHosted(name, host)
  const own = new Running()
  let opening: Promise<Unattended> | undefined
  const unattended = async () => {
    if (signal.aborted) throw new Refusal('STARTING', {})
    opening ??= open(host, dataDir, own).catch(async (error: unknown) => {
      await own.close()
      opening = undefined
      throw error
    })
    return opening
  }
  running.atEnd(async () => {
    await opening?.catch(() => {})
    await own.close()
  })
  keptIn(dataDir)
    .terminalId.read()
    .then(known => (known ? untilAnswered(unattended, { signal }) : undefined))
    .catch((err: unknown) => {
      if (!signal.aborted)
        host.log.error({ 'event.action': 'unattended-failed', err }, `the ${name} terminal does not start`)
    })
  return unattended
}

/** It has no presence of its own: it runs whenever its host does, and no cashier can hand it a basket. */
async function open(host: Host, dataDir: string, running: Running): Promise<Unattended> {
  const { connection, replica, clock, terminalId: hostedBy } = host
  await mkdir(dataDir, { recursive: true, mode: 0o700 })
  const { terminalId: id, clusterSeen } = keptIn(dataDir)
  const folder = { folder: `${hostname()}:${dataDir}`, folderId: hostedBy, hostedBy }
  const terminalId = await enrol(connection, { ...folder, id }, clock)
  const book = createBook({ connection, terminalId, clock, version: host.book.version })
  const log = host.log.child({ 'labels.unattended': terminalId })
  const terminal = { terminalId, connection, replica, book, clock, log }
  running.atEnd(stayEnrolled({ ...terminal, folder }))

  const selling = running.add(
    await createSelling({ ...terminal, dataDir, holdTtlMs: () => holdLimits(replica).holdTtlMs }),
  )
  const signing = running.add(await createSigning(terminal))
  selling.onDone(signing.wake)
  await selling.recover()
  await host.signing.shareWith({ terminalId, signing })
  signing.wake()
  running.add(keepLostSales({ ...terminal, journalPath: join(dataDir, journalName), seen: clusterSeen }))
  return { ...terminal, selling }
}
