import { z } from 'zod'
import { obstacle } from '../moves/obstacles'

/** Halls and their plans. */
export const hallRefusals = {
  /** Another window edits the hall. `name` is its user's; it is absent if that window has closed the hall again. */
  HALL_TAKEN: { status: 409, data: z.looseObject({ name: z.string().optional() }) },
  HALL_IN_USE: { status: 409, data: z.looseObject({ name: z.string(), performances: z.number() }) },
  /** The plan has problems that keep it from being published. */
  PLAN_UNFIT: { status: 409, data: z.looseObject({ problems: z.array(z.string()) }) },
  /** The performance stays on its plan. */
  NOT_MOVED: { status: 409, data: obstacle },
} as const
