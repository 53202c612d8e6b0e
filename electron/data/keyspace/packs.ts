import { z } from 'zod'
import { id } from '#shared/base/ids'
import { aggregate } from './aggregate'

const traits = {
  kept: false,
  person: 'nobody',
  secrets: [],
  repeats: [],
  training: 'none',
  since: '0.11.0',
} as const

/** Which window sells which places of a performance on paper. Every till makes its pack from this one value. */
export const pack = aggregate(
  'pack',
  ['eventId'],
  z.looseObject({
    edition: z.number().int().min(1),
    windows: z.array(id),
    /** The windows of all editions. The blanks of the first begin at 101, those of the second at 201. */
    series: z.array(id),
    blanks: z.number().int().min(1),
    /** By seated area, a digit in base 36 for each slot, taken or free: the position of its window. */
    seats: z.record(z.string(), z.string()),
  }),
  { ...traits, comesBack: 'newest' },
)
export type Division = ReturnType<typeof pack.read>

/** A blank ticket that was typed in, with the place that was written on it. Its order's transaction writes it. */
export const blank = aggregate(
  'blank',
  ['eventId', 'number'],
  z.looseObject({
    orderId: id,
    areaName: z.string(),
    placeLabel: z.string(),
    /** The id of the order that had the seat. */
    takenBy: id.optional(),
  }),
  { ...traits, comesBack: 'with-trail' },
)
