import { z } from 'zod'
import { number, text } from '../base/action-fields'

const part = z.object({ kind: text, count: number })

export const importActions = {
  /** Each import transaction records one of these two actions. */
  'rows-imported': part,
  'rows-taken-back': part,
  'agency-list-set': z.object({ agency: text, isFinal: z.boolean() }),
}
