import { useMemo, useState } from 'react'
import type { Concerned } from '#shared/cancelling/contract'
import { terminal } from '../../transport'
import type { DataTableColumn } from '../../ui/table'
import { laterText } from '../../ui/text/later'
import { type AffectedPartyRow, hasTick, partsOf } from './people'

const text = laterText.cancellingText.calls

/** The phone list's ticks, shared by all tills. A tick is shown optimistically and rolled back if it cannot be saved. */
export function useCalls({ event: { eventId }, rung }: Concerned, onChanged: () => Promise<void>) {
  const [pending, setPending] = useState<ReadonlyMap<string, boolean>>(new Map())
  const [failure, setFailure] = useState<unknown>()
  return useMemo(() => {
    const stored = new Set(rung)
    const isRung = (row: AffectedPartyRow) => pending.get(row.orderId) ?? hasTick(row, stored)
    async function mark(row: AffectedPartyRow, is: boolean) {
      setFailure(undefined)
      setPending(now => new Map(now).set(row.orderId, is))
      const partyIds = partsOf(row).map(({ orderId }) => orderId)
      await terminal.cancelling.markRung({ eventId, partyIds, isRung: is }).then(onChanged, setFailure)
      setPending(now => new Map([...now].filter(([id, was]) => id !== row.orderId || was !== is)))
    }
    const column: DataTableColumn<AffectedPartyRow> = {
      id: 'rung',
      title: text.title,
      className: 'w-0',
      cell: row => (
        <input
          type="checkbox"
          aria-label={text.tick(row.name ?? row.number)}
          checked={isRung(row)}
          onChange={({ target }) => void mark(row, target.checked)}
          className="block size-4 accent-accent-fill"
        />
      ),
    }
    return { column, isRung, failure }
  }, [eventId, rung, pending, failure, onChanged])
}
