import { z } from 'zod'
import { obstacle } from '../moves/obstacles'

/** Refusals related to halls and their plans. */
export const hallRefusals = {
  /** Another window is editing the hall. `name` identifies its user, and is absent if that window has since closed the hall. */
  HALL_TAKEN: { status: 409, data: z.looseObject({ name: z.string().optional() }) },
  HALL_IN_USE: { status: 409, data: z.looseObject({ name: z.string(), performances: z.number() }) },
  /** The plan has problems that keep it from being published. */
  PLAN_UNFIT: { status: 409, data: z.looseObject({ problems: z.array(z.string()) }) },
  /** The performance could not be moved to another plan. */
  NOT_MOVED: { status: 409, data: obstacle },
} as const
