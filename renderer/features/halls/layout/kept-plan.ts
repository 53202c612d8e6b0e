import { z } from 'zod'
import { packPlan, unpackPlan } from '#shared/halls/packed'
import type { HallPlan } from '#shared/halls/plan'

/** A plan that could not be saved. `basedOn` is the `textId` of the saved plan that it was derived from. */
export interface KeptPlan {
  plan: HallPlan
  basedOn: string | undefined
}

/** Stores one user's unsaved plan for one layout on this computer, so that the plan survives when the window is closed. */
export interface PlanDraftStore {
  read(): KeptPlan | undefined
  write(kept: KeptPlan | undefined): void
}

const stored = z.object({ pieces: z.array(z.string()), basedOn: z.string().optional() })

export function planKeeper(
  memory: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>,
  name: string,
): PlanDraftStore {
  const key = `ticketcd.unsaved-plan ${name}`
  return {
    read() {
      try {
        const { pieces, basedOn } = stored.parse(JSON.parse(memory.getItem(key) ?? ''))
        return { plan: unpackPlan(pieces), basedOn }
      } catch {
        return undefined
      }
    },
    write(kept) {
      try {
        if (kept) memory.setItem(key, JSON.stringify({ pieces: packPlan(kept.plan), basedOn: kept.basedOn }))
        else memory.removeItem(key)
      } catch {
        // If local storage is full, the plan must still be saved to the cluster.
      }
    },
  }
}
