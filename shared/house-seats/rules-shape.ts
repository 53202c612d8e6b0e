import { z } from 'zod'
import { holdColours, holdSellers, ruledKinds, soldOutRules } from './rules'

/** Ninety days. */
export const minutesBeforeAtMost = 129_600
export const holdLetter = /^\p{Lu}$/u

const holdRule = z.object({
  letter: z.string().regex(holdLetter),
  colour: z.enum(holdColours),
  soldBy: z.enum(holdSellers),
  minutesBefore: z.number().int().min(0).max(minutesBeforeAtMost).nullable(),
  whenSoldOut: z.enum(soldOutRules),
  goesByItself: z.boolean(),
})

export const holdRules = z.record(z.enum(ruledKinds), holdRule)
