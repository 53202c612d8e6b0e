import { z } from 'zod'
import { create } from 'zustand'
import { recalled } from '../../sale/till-store'

const storageName = 'ticketcd.tonight'
const shown = z.object({ day: z.number(), on: z.number().optional(), eventId: z.string().optional() })

/** The day and the performance that were shown last, also before a reload. The day counts only `on` that business day. */
export const useLastShown = create<z.infer<typeof shown>>(
  () => recalled(sessionStorage, storageName, shown) ?? { day: 0 },
)
useLastShown.subscribe(now => sessionStorage.setItem(storageName, JSON.stringify(now)))
