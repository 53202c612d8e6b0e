import { setTimeout as pause } from 'node:timers/promises'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { ProvisionalCount } from '#shared/drawers/contract'
import { markOf } from '#shared/drawers/shift'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { drawerKey } from '../../data/keyspace'
import type { PersistedValue } from '../../terminal/kept'
import type { Closings } from './closing'
import type { Counting } from './counting'
import type { DrawerOptions } from './options'
import { asksPaperOf } from './paper-numbers'

const lookAgainMs = 500

/** Counts entered while the cluster was unreachable. They survive a restart. */
export interface ProvisionalCounts {
  list(): ProvisionalCount[]
  /** Keeps a shift's first count until it is used to close the shift. Later counts are ignored. @throws Refusal `DISK_FAILED` */
  add(count: ProvisionalCount): Promise<ProvisionalCount>
  close(): Promise<void>
}

interface ProvisionalOptions extends DrawerOptions {
  kept: PersistedValue<ProvisionalCount[]>
  counting: Counting
  closings: Closings
  onChange(): void
}

export async function openProvisionalCounts(options: ProvisionalOptions): Promise<ProvisionalCounts> {
  const { kept, counting, closings, auditLog, log, tell, onChange } = options
  const closing = new AbortController()
  let waiting = (await kept.read()) ?? []
  let written = Promise.resolve()

  const keep = (change: (counts: ProvisionalCount[]) => ProvisionalCount[]) => {
    const writing = written.then(async () => {
      const next = change(waiting)
      await kept.write(next)
      waiting = next
      onChange()
    })
    written = writing.catch(() => {})
    return writing
  }

  /** The Z report cannot be numbered until someone has entered the last number from a printed document. */
  async function onceNumbered(close: () => Promise<unknown>): Promise<unknown> {
    for (;;) {
      try {
        return await close()
      } catch (error) {
        if (!isRefusal(error, 'PAPER_NUMBERS_NEEDED')) throw error
        do await pause(lookAgainMs, undefined, { signal: closing.signal })
        while (asksPaperOf(options))
      }
    }
  }

  async function closeWith({ operationId, shift, counted, at, by: username }: ProvisionalCount) {
    // The user's access to this tray was already checked when the count was entered.
    const by = { username, role: 'manager' as const }
    try {
      await counting.record(by, { operationId, shift, counted }, { at, wasProvisional: true })
      await onceNumbered(() => closings.close(by, { operationId: `${operationId}.z`, shift }))
    } catch (error) {
      if (!isRefusal(error, 'SHIFT_IS')) throw error
      const detail = { ...markOf(shift), cash: counted.cash }
      await auditLog.administer({
        operationId: `${operationId}.late`,
        compare: [],
        success: [],
        entry: { actor: username, action: 'count-too-late', subject: drawerKey(shift.drawer), detail },
      })
    }
  }

  const send = (count: ProvisionalCount) =>
    void untilAnswered(() => closeWith(count), { signal: closing.signal, evenRefused: true })
      .then(() => (closing.signal.aborted ? undefined : keep(all => all.filter(other => other !== count))))
      .catch((error: unknown) => {
        if (closing.signal.aborted) return
        const fields = { 'event.action': 'count-failed', err: error }
        log.error(
          fields,
          'could not close a shift with its provisional count; will try again at the next start',
        )
      })
  for (const count of waiting) send(count)

  return {
    list: () => waiting,
    async add(count) {
      const isSame = ({ shift }: ProvisionalCount) => shift.number === count.shift.number
      await keep(all => (all.some(isSame) ? all : [...all, count])).catch((cause: unknown) => {
        throw new Refusal('DISK_FAILED', {}, { cause })
      })
      const first = waiting.find(isSame) ?? count
      if (first !== count) return first
      tell({ is: 'provisional', count })
      send(count)
      return count
    },
    close() {
      closing.abort()
      return written
    },
  }
}
