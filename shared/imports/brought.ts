import { z } from 'zod'
import { id } from '../base/ids'

/** Stored inside each record that an import created or changed, so that erasing the record also erases this data. */
export const brought = z.looseObject({
  importId: id,
  /** A hash of the record as the import left it. If it still matches, the venue has not edited the record. */
  mark: z.string(),
  /** An import created the record, and the venue had not edited it before this import. */
  isMade: z.boolean().optional(),
  oldId: z.string().optional(),
  /** For a performance: the name of its production in the file. */
  production: z.string().optional(),
  /** For a performance: the import that set its first prices while it was a draft. */
  pricedIn: id.optional(),
  /** For a performance: the price types that it uses and that imports added to the venue's list. */
  priceTypes: z.array(z.string()).optional(),
  /** The previous values of the changed fields, or `null` where they were absent. Omitted if the import created the record. */
  before: z.record(z.string(), z.unknown()).optional(),
})
export type ImportOrigin = z.infer<typeof brought>
