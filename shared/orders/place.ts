import { z } from 'zod'
import { id } from '../base/ids'

/** One place at an event. These fields make up a claim's key, without the prefix. */
export const place = z.looseObject({ eventId: id, areaId: id, slot: z.number().int().min(0).max(999_999) })
export type Place = z.infer<typeof place>
