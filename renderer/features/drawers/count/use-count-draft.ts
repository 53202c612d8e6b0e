import { useState } from 'react'
import { z } from 'zod'
import { id } from '#shared/base/ids'
import { counted, type Shift } from '#shared/drawers/shift'
import { recalled } from '../../../sale/till-store'

const countDraft = z.object({
  typed: z.record(z.string(), z.string()),
  /** The cash is typed as one sum. */
  isSum: z.boolean(),
  /** How often the tray had been put into a till when the last figure was typed. */
  stints: z.number().optional(),
  /** The count that was sent. Sent again with its id, it is recorded once, and compared anew. */
  sent: z.object({ operationId: id, counted }).optional(),
})
export type CountDraft = z.infer<typeof countDraft>

const nameOf = ({ number, openedAt }: Shift) => `ticketcd.count.${number}.${openedAt}`

export const forgetCountDraft = (shift: Shift): void => localStorage.removeItem(nameOf(shift))

/** A shift's count as it is typed. It survives a look at an order, and the end of the application. */
export function useCountDraft(shift: Shift) {
  const { stints } = shift
  const name = nameOf(shift)
  const [draft, setDraft] = useState<CountDraft>(
    () => recalled(localStorage, name, countDraft) ?? { typed: {}, isSum: false },
  )
  const change = (part: Partial<CountDraft>) => {
    const next = { ...draft, ...(part.typed && { stints: stints.length }), ...part }
    localStorage.setItem(name, JSON.stringify(next))
    setDraft(next)
  }
  return { draft, change, isOld: draft.stints !== undefined && draft.stints < stints.length }
}
