import { type Passage, passagesThatCount, withPassages } from '#shared/door/entry'
import type { TicketIssue } from '#shared/door/listed-order'
import { keyspace } from '../../data/keyspace'
import { cutTornLine, type JournalFile, linesOf, openJournalFile } from '../../platform/files/journal-file'
import { writeWhole } from '../../platform/files/write-whole'
import type { Uses } from '../../terminal/uses'
import type { DoorList } from './list'

/** A passage at this door, and the entry that it belongs to. */
export interface DoorScan {
  eventId: string
  day: string
  orderId: string
  ticketId: string
  /** Absent for a person who was found by name. */
  paper?: TicketIssue | undefined
  /** The order id, if the ticket is for another performance. That order may not be on the list. */
  strayOf?: string | undefined
  passage: Passage
}

export const keyOf = ({ eventId, day, orderId, ticketId }: Omit<DoorScan, 'passage'>): string =>
  keyspace.entry.key(eventId, day, orderId, ticketId)

/** `deciding`: the usher has not seen the result yet, so the scan can still be `withdrawn`. */
type ScanStatus = 'deciding' | 'waiting' | 'handed-in' | 'withdrawn'
type ScanLogLine = { v: 1; scan: DoorScan; is: ScanStatus }

const keptForMs = 3 * 86_400_000

export type OwnScans = Awaited<ReturnType<typeof openOwnScans>>

/** This door's scans, in memory and in a journal. A disk failure never blocks admission. */
export async function openOwnScans(path: string, list: DoorList, { log }: Uses<'log'>) {
  const lines = new Map<string, ScanLogLine>()
  const byEntry = new Map<string, Passage[]>()
  let file: Promise<JournalFile<ScanLogLine>> | undefined
  const complain = (err: unknown) =>
    log.error({ 'event.action': 'door-scans-not-kept', err }, 'could not save the door scans to disk')

  function remember(line: ScanLogLine): void {
    const { passage } = line.scan
    const before = lines.get(passage.scanId)?.scan
    if (before)
      byEntry.set(
        keyOf(before),
        byEntry.get(keyOf(before))?.filter(passage => passage !== before.passage) ?? [],
      )
    if (line.is === 'withdrawn') return void lines.delete(passage.scanId)
    lines.set(passage.scanId, line)
    byEntry.set(keyOf(line.scan), [...(byEntry.get(keyOf(line.scan)) ?? []), passage])
  }

  await cutTornLine(path, log).catch(complain)
  let hasOld = false
  for await (const line of linesOf<ScanLogLine>(path, log)) {
    const isOld = line.is === 'handed-in' && Date.parse(line.scan.passage.at) < list.now() - keptForMs
    hasOld ||= isOld
    remember({ ...line, is: isOld ? 'withdrawn' : line.is === 'deciding' ? 'waiting' : line.is })
  }
  if (hasOld)
    await writeWhole(path, [...lines.values()].map(line => `${JSON.stringify(line)}\n`).join('')).catch(
      complain,
    )

  return {
    /** Records the status with immediate effect. Resolves once the journal is written and, for new scans, flushed to disk. */
    async note(scans: readonly DoorScan[], is: ScanStatus): Promise<void> {
      const noted = scans.map((scan): ScanLogLine => ({ v: 1, scan, is }))
      if (noted.length === 0) return
      noted.forEach(remember)
      try {
        file ??= openJournalFile<ScanLogLine>(path).catch((error: unknown) => {
          file = undefined
          throw error
        })
        const journal = await file
        for (const line of noted) journal.append(line)
        if (is === 'deciding') await journal.sync()
      } catch (error) {
        complain(error)
      }
    },
    that: (are: ScanStatus): DoorScan[] =>
      [...lines.values()].filter(({ is }) => is === are).map(({ scan }) => scan),
    /** An entry's effective passages: those on the list, plus this door's own. */
    passagesOf(key: string): Passage[] {
      const [listed = [], own] = [list.entries.get(key)?.passages, byEntry.get(key)]
      return passagesThatCount(own ? withPassages(listed, own) : listed)
    },
    entryKeys: (): string[] => [...new Set([...list.entries.keys(), ...byEntry.keys()])],
    close: async () => file?.then(journal => journal.close()).catch(complain),
  }
}
