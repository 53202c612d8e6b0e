import { z } from 'zod'
import { number, text } from '../base/action-fields'

const part = z.object({ kind: text, count: number })

/** Each transaction of an import has one of these. */
export const importActions = { 'rows-imported': part, 'rows-taken-back': part }
