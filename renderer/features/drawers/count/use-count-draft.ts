import { useState } from 'react'
import { z } from 'zod'
import { id } from '#shared/base/ids'
import { counted, type Shift } from '#shared/drawers/shift'
import { recalled } from '../../../till/till-store'

const countDraft = z.object({
  typed: z.record(z.string(), z.string()),
  /** The cash is typed as one sum. */
  isSum: z.boolean(),
  /** The count that was sent. Sent again with its id, it is recorded once, and compared anew. */
  sent: z.object({ operationId: id, counted }).optional(),
})
export type CountDraft = z.infer<typeof countDraft>

/** A shift's count as it is typed. It survives a reload, and a look at an order. It ends when the shift sells again. */
export function useCountDraft({ number, openedAt, stints }: Shift) {
  const name = `ticketcd.count.${number}.${openedAt}.${stints.length}`
  const [draft, setDraft] = useState<CountDraft>(
    () => recalled(sessionStorage, name, countDraft) ?? { typed: {}, isSum: false },
  )
  const change = (part: Partial<CountDraft>) => {
    const next = { ...draft, ...part }
    sessionStorage.setItem(name, JSON.stringify(next))
    setDraft(next)
  }
  return { draft, change }
}
