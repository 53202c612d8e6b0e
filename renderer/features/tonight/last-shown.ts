import { z } from 'zod'
import { create } from 'zustand'
import { recalled } from '../../sale/till-store'

const storageName = 'ticketcd.tonight'
const shown = z.object({ day: z.number(), on: z.number().optional(), eventId: z.string().optional() })

/** The day and performance last shown, persisted across reloads. `day` is valid only during the business day stored in `on`. */
export const useLastShown = create<z.infer<typeof shown>>(
  () => recalled(sessionStorage, storageName, shown) ?? { day: 0 },
)
useLastShown.subscribe(now => sessionStorage.setItem(storageName, JSON.stringify(now)))
