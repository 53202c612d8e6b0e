import { z } from 'zod'
import { instant } from '../events/event'

/** Off-site backups on a USB drive. */
export const stick = z.looseObject({
  /** The key that decrypts all this venue's USB backups: thirty digits in groups of five. */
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

/** The *Health* page warns when no off-site backup has been made for this long. */
export const stickDueMs = 7 * 86_400_000
