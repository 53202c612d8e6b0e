import { useState } from 'react'
import { z } from 'zod'
import { id } from '#shared/base/ids'
import { counted, type Shift } from '#shared/drawers/shift'
import { recalled } from '../../../sale/till-store'

const countDraft = z.object({
  typed: z.record(z.string(), z.string()),
  /** The cash is entered as a single total. */
  isSum: z.boolean(),
  /** How many times the tray had been put into a till when the last figure was entered. */
  stints: z.number().optional(),
  /** The submitted count. Resending it with the same id repeats the comparison without recording the count twice. */
  sent: z.object({ operationId: id, counted }).optional(),
})
export type CountDraft = z.infer<typeof countDraft>

const nameOf = ({ number, openedAt }: Shift) => `ticketcd.count.${number}.${openedAt}`

export const forgetCountDraft = (shift: Shift): void => localStorage.removeItem(nameOf(shift))

/** The draft of a shift's count. It is kept when the user opens an order or restarts the application. */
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
