import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant, planVersionId } from '../events/event'
import { entriesShape, kinds } from './entries'

/** So many entries go in one call. */
export const partAtMost = 1_000

/**
 * What becomes of an entry. A `namesake` is new, beside somebody of the same name. What is `kept` differs from the file, but
 * the house has used or changed it since it came.
 */
const fate = z.enum(['new', 'namesake', 'changed', 'same', 'kept'])
export type Fate = z.infer<typeof fate>

export const importRecord = z.looseObject({
  importId: id,
  kind: z.enum([...kinds, 'other']),
  fileName: z.string().max(200),
  at: instant,
  by: nameId,
  made: z.number().int(),
  changed: z.number().int(),
  /** An import that was stopped stays `begun`. */
  state: z.enum(['begun', 'done', 'taken-back', 'other']),
})
export type ImportRecord = z.infer<typeof importRecord>

/** What a file leaves to the house. */
const houseTerms = z.looseObject({
  timeZone: z.string(),
  currency: z.string(),
  layouts: z.array(z.looseObject({ hall: z.string(), layout: z.string(), plan: planVersionId })),
})
export type HouseTerms = z.infer<typeof houseTerms>

export const importsContract = {
  /** The imports so far, the newest first. */
  list: reads('manager')
    .input(z.strictObject({}))
    .output(z.looseObject({ imports: z.array(importRecord), house: houseTerms })),
  /**
   * Brings in the next part of a file, or only tries it. What the house has already is not written twice, so a part may
   * be sent again. Refused with `EDITED_MEANWHILE` if another till imports the same kind.
   */
  bring: writes('manager')
    .input(
      z.strictObject({
        importId: id,
        fileName: importRecord.shape.fileName,
        isTrial: z.boolean(),
        isLast: z.boolean(),
        part: entriesShape(partAtMost),
      }),
    )
    .output(z.looseObject({ fates: z.array(fate) }))
    .errors(refusing('EDITED_MEANWHILE', 'NOT_FOUND', 'LIMIT_EXCEEDED')),
  /** Removes what an import made, and undoes what it changed. `stay` names what was used or changed since. */
  takeBack: writes('manager')
    .input(z.strictObject({ importId: id }))
    .output(z.looseObject({ undone: z.number(), stay: z.array(z.string()) }))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** All that the house has of a kind. */
  all: writes('manager')
    .input(z.strictObject({ kind: z.enum(kinds) }))
    .output(entriesShape(Number.MAX_SAFE_INTEGER)),
}
