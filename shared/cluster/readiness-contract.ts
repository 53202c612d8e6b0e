import { z } from 'zod'
import { reads } from '../contract/procedure'

/** The checks before the doors open, in display order. */
export const readinessChecks = [
  'selling',
  'nodes',
  'disks',
  'space',
  'picture',
  'clocks',
  'backups',
  'missing',
  'tills',
  'events',
  'shift',
  'unclosed',
  'printer',
  'cards',
  'disk',
  'values',
  'reports',
  'mail',
] as const
const check = z.enum(readinessChecks)
export type ReadinessCheck = z.infer<typeof check>

const finding = z.looseObject({
  about: check,
  /** `mind`: the doors may open, but somebody should look into it; `unanswered`: the check timed out. */
  is: z.enum(['ready', 'mind', 'not-ready', 'unanswered']),
  /** Depends on the check: milliseconds of a write or since a backup, free bytes, a used fraction, days, or a count. */
  figure: z.number().optional(),
  /** The nodes, terminals, events or sales concerned. */
  names: z.array(z.string()).optional(),
  /** The `names` mean nothing to a manager, so the screen only counts them. */
  isNameless: z.boolean().optional(),
  /** The printer's state, the reason why nothing can be sold, `given-up` for tills, or `unknown`. */
  state: z.string().optional(),
})
export type ReadinessFinding = z.infer<typeof finding>

const computer = z.looseObject({
  /** The system says that it sets its clock from the network. */
  isClockSet: z.literal([true, false, 'unknown']),
  freeBytes: z.number(),
  hasRoom: z.boolean(),
  /** A firewall that may be on, with the command that lets a till in, or the program to allow. */
  firewall: z.union([
    z.enum(['open', 'unknown']),
    z.object({ name: z.string(), command: z.string() }),
    z.object({ name: z.string(), program: z.string() }),
  ]),
  /** The system lets the till keep it from going to sleep. */
  canStayAwake: z.literal([true, 'unknown']),
})
export type ComputerReadiness = z.infer<typeof computer>

/** "Ready to open the doors?" */
export const readinessContract = {
  /** Runs all checks at once, within three seconds, even without a quorum. */
  look: reads('manager')
    .input(z.strictObject({}))
    .output(z.looseObject({ at: z.iso.datetime(), findings: z.array(finding) })),
  /** What this computer's own settings would stop. */
  computer: reads('manager').input(z.strictObject({})).output(computer),
}
