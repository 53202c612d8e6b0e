import type { DoorVerdict } from '#shared/door/contract'
import type { KeyValue } from '../../cluster/etcd/model'
import type { Comers } from './comers'
import { judge, type Knowledge, type ScanRequest } from './judge'
import type { DoorScan } from './own-scans'

/** The entries as they were read, by key. */
export type DoorKeyValues = ReadonlyMap<string, KeyValue>

/** The door's connection to the cluster, once the terminal is up. */
export interface DoorClusterLink {
  isLive(): boolean
  /** Reads these orders and entries into the list. */
  refresh(orderIds: readonly string[], keys: readonly string[]): Promise<DoorKeyValues>
  /** Finds the orders that have one of these old barcodes, and adds them to the list. */
  lookUp(codes: readonly string[]): Promise<void>
  /**
   * Adds the passages to their entries.
   * @returns false if an entry or the order has changed since `read`, in which case the list gets the new entries
   */
  write(scans: readonly DoorScan[], read: DoorKeyValues): Promise<boolean>
  /** Schedules an upload of the pending scans. */
  wake(): void
}

/** The maximum number of entries in one transaction. */
export const scansAtOnce = 100

/**
 * Decides whether to let people through, and records those who pass. The cluster is authoritative if it responds within
 * `waitMs`. Otherwise the local list decides, and the passage is final: it is uploaded later and never re-evaluated.
 */
export async function decide(
  knowledge: Knowledge,
  { link, waitMs }: { link: DoorClusterLink | undefined; waitMs: number },
  request: ScanRequest,
  comers: Comers,
): Promise<DoorVerdict[]> {
  const { own } = knowledge
  const judgeAll = (isFresh: boolean) =>
    comers(isFresh).map((comer, n) =>
      judge(knowledge, { ...request, scanId: `${request.scanId}.${n}` }, comer, isFresh),
    )
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<undefined>(resolve => {
    timer = setTimeout(() => resolve(undefined), waitMs)
  })
  // Ignore errors here: the upload will hit the same failure and log it.
  const inTime = <T>(work: Promise<T>) => Promise.race([late, work.catch(() => undefined)])

  try {
    const unknown = comers(false)[0]?.unknown
    if (link && unknown) await inTime(link.lookUp(unknown))
    for (;;) {
      const orderId = comers(false)[0]?.orderId
      const keys = judgeAll(false).flatMap(({ key }) => key ?? [])
      const read = link && orderId ? await inTime(link.refresh([orderId], keys)) : undefined
      const judged = judgeAll(read !== undefined)
      const verdicts = judged.map(({ verdict }) => verdict)
      const scans = judged.flatMap(({ scan }) => scan ?? [])
      if (scans.length === 0) return verdicts

      const onDisk = own.note(scans, 'deciding')
      const isWritten =
        link && read && scans.length <= scansAtOnce ? await inTime(link.write(scans, read)) : undefined
      await own.note(scans, isWritten === undefined ? 'waiting' : isWritten ? 'handed-in' : 'withdrawn')
      if (isWritten === false) continue
      if (!isWritten) link?.wake()
      await inTime(onDisk)
      return verdicts
    }
  } finally {
    clearTimeout(timer)
  }
}
