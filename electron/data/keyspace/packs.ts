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

/**
 * Divides a performance's places among the box-office windows for selling manual tickets. Every till builds its offline
 * pack from this.
 */
export const pack = aggregate(
  'pack',
  ['eventId'],
  z.looseObject({
    edition: z.number().int().min(1),
    windows: z.array(id),
    /** The windows of all editions. The first window's manual tickets start at 101, and the second's at 201. */
    series: z.array(id),
    blanks: z.number().int().min(1),
    /** For each seated area, one base-36 digit per slot: the index of the slot's window. Taken slots are included. */
    seats: z.record(z.string(), z.string()),
  }),
  { ...traits, comesBack: 'newest' },
)
export type Division = ReturnType<typeof pack.read>

/** A manual ticket that has been entered, with the place written on it. Stored in the same transaction as its order. */
export const blank = aggregate(
  'blank',
  ['eventId', 'number'],
  z.looseObject({
    orderId: id,
    areaName: z.string(),
    placeLabel: z.string(),
    /** The id of the order that already had the seat. */
    takenBy: id.optional(),
  }),
  { ...traits, comesBack: 'with-trail' },
)
