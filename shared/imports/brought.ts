import { z } from 'zod'
import { id } from '../base/ids'

/** Stands in each record that an import has made or changed. So an erasure takes it with the rest. */
export const brought = z.looseObject({
  importId: id,
  /** A hash of the record as that import left it. While it fits, the venue has changed nothing. */
  mark: z.string(),
  /** An import made the record, and the venue had not changed it before this one. */
  isMade: z.boolean().optional(),
  oldId: z.string().optional(),
  /** For a performance: the file's name for its production. */
  production: z.string().optional(),
  /** For a performance: the import that gave it its first prices, when it was a draft. */
  pricedIn: id.optional(),
  /** For a performance: those of its price types that imports have added to the venue's list. */
  priceTypes: z.array(z.string()).optional(),
  /** The fields that the import changed, as they were; `null` for those that were absent. Absent if it made the record. */
  before: z.record(z.string(), z.unknown()).optional(),
})
export type ImportOrigin = z.infer<typeof brought>
