import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { stepNames, stepsAlone } from '../orders/steps'
import { pin } from './pin'
import { presentPassword } from './session-contract'

/** A page receives this token in exchange for a PIN. It is valid for one step and expires after a few minutes. */
export const approval = z.string().min(1).max(80)

/** A user who has a PIN. The PIN is only revealed in the demo. */
const approver = z.looseObject({ username: z.string(), name: z.string(), demoPin: z.string().optional() })
export type Approver = z.infer<typeof approver>

/** A supervisor approves a step at another user's till with a PIN, without signing in. */
export const approvalsContract = {
  /** The users who can give an approval. */
  approvers: reads('cashier').output(z.array(approver)),
  /** The cashiers who can take over a window. */
  cashiers: reads('cashier').output(z.array(approver)),
  /**
   * Five wrong attempts in a row lock the PIN, even if they are made at different tills.
   * @param about the id of the order that the step changes or creates. For a price change it is the basket's id, and for
   * a waiting list it is the event's id
   */
  give: writes('cashier')
    .input(z.strictObject({ username: nameId, pin, for: z.enum(stepNames), about: id }))
    .output(z.looseObject({ approval: z.string(), name: z.string() }))
    .errors(refusing('PIN_WRONG', 'PIN_LOCKED', 'PIN_NOT_SET', 'NOT_FOUND', 'EDITED_MEANWHILE')),
  /** If the venue allows it, a cashier working alone can proceed by giving a reason. A manager approves the step afterwards. */
  goOnAlone: writes('cashier')
    .input(z.strictObject({ reason: z.string().trim().min(1).max(300), for: z.enum(stepsAlone), about: id }))
    .output(z.looseObject({ approval: z.string() }))
    .errors(refusing('APPROVAL_NEEDED')),
  /** Sets and unlocks the user's own PIN. Needs the password, so that nobody can set it at an unattended till. */
  setPin: writes('cashier')
    .input(z.strictObject({ operationId: id, password: presentPassword, pin }))
    .output(z.looseObject({}))
    .errors(refusing('PASSWORD_WRONG', 'SIGN_IN_PAUSED', 'NOT_FOUND', 'EDITED_MEANWHILE')),
}
