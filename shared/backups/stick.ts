import { z } from 'zod'
import { instant } from '../events/event'

/** The backups that leave the building on a USB stick. */
export const stick = z.looseObject({
  /** Thirty digits in groups of five. It opens every stick of this venue. */
  stickKey: z.string(),
  last: z.looseObject({ at: instant, folder: z.string() }).optional(),
})

export const removableDrive = z.looseObject({
  path: z.string(),
  label: z.string(),
  freeBytes: z.number().optional(),
})
export type RemovableDrive = z.infer<typeof removableDrive>

export const encryptedSuffix = '.age'

/** *Health* warns when no backup has left the building for this long. */
export const stickDueMs = 7 * 86_400_000
