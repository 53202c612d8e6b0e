import { z } from 'zod'
import { reads } from '../contract/procedure'

/** The checks to run before the doors open, in display order. */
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
  /** `mind` means that the doors can open but the result needs attention. `unanswered` means that the check timed out. */
  is: z.enum(['ready', 'mind', 'not-ready', 'unanswered']),
  /** Depends on the check: write latency or backup age in milliseconds, free bytes, the fraction used, days, or a count. */
  figure: z.number().optional(),
  /** The affected nodes, terminals, events or sales. */
  names: z.array(z.string()).optional(),
  /** The `names` would mean nothing to a manager, so the screen shows only how many there are. */
  isNameless: z.boolean().optional(),
  /** The printer's state, the reason why nothing can be sold, `given-up` for tills, or `unknown`. */
  state: z.string().optional(),
})
export type ReadinessFinding = z.infer<typeof finding>

const computer = z.looseObject({
  /** Whether the operating system reports that its clock is synchronised over the network. */
  isClockSet: z.literal([true, false, 'unknown']),
  freeBytes: z.number(),
  hasRoom: z.boolean(),
  /**
   * A firewall that may be active. Includes either the command that lets tills connect or the program that must be
   * allowed through.
   */
  firewall: z.union([
    z.enum(['open', 'unknown']),
    z.object({ name: z.string(), command: z.string() }),
    z.object({ name: z.string(), program: z.string() }),
  ]),
  /** Whether the till can prevent the computer from sleeping. */
  canStayAwake: z.literal([true, 'unknown']),
})
export type ComputerReadiness = z.infer<typeof computer>

/** The readiness check that is run before the doors open. */
export const readinessContract = {
  /** Runs all checks concurrently, within three seconds, even without a quorum. */
  look: reads('manager')
    .input(z.strictObject({}))
    .output(z.looseObject({ at: z.iso.datetime(), findings: z.array(finding) })),
  /** Checks this computer's own settings for anything that could interfere with selling. */
  computer: reads('manager').input(z.strictObject({})).output(computer),
}
