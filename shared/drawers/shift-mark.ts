import { z } from 'zod'

/** A business day, such as `2026-11-20`. */
export const businessDay = z.iso.date()

/** 0 is the safe; trays count from 1. */
export const drawerNumber = z.number().int().min(0).max(999)

/** Names a shift on what is made in it. Shifts are numbered through the whole venue. */
export const shiftMark = z.looseObject({
  number: z.number().int().min(1),
  drawer: drawerNumber,
  day: businessDay,
})
export type ShiftMark = z.infer<typeof shiftMark>
