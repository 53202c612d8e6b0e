import { Refusal } from '#shared/contract/refusals'
import type { PlanStep } from './step-plan'

/** Sets an order's note. The text is kept out of the audit trail, because an erasure must be able to remove it. */
export function notePlan({ note, seen }: { note: string; seen: string }): PlanStep {
  return order => {
    if ((order.note ?? '') !== seen) throw new Refusal('EDITED_MEANWHILE', { what: order.number })
    return {
      order: { ...order, note: note || undefined },
      action: 'note-set',
      detail: {},
      isUnattended: true,
    }
  }
}
