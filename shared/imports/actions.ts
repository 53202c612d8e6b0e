import { z } from 'zod'
import { number, text } from '../base/action-fields'

const part = z.object({ kind: text, count: number })

export const importActions = {
  /** Each transaction of an import has one of these two. */
  'rows-imported': part,
  'rows-taken-back': part,
  'agency-list-set': z.object({ agency: text, isFinal: z.boolean() }),
}
