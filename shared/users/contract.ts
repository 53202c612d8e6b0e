import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { pin } from './pin'
import { role } from './roles'
import { newPassword, newUser } from './session-contract'

const state = z.enum(['active', 'disabled'])

export const userSummary = z.looseObject({
  username: z.string(),
  name: z.string(),
  email: z.string().optional(),
  role,
  state,
  language: z.string().optional(),
})
export type UserSummary = z.infer<typeof userSummary>

/** The fields of a staff member's record that an admin can change. */
export const staffRecord = z.strictObject({
  name: newUser.shape.name,
  role: role.exclude(['customer']),
  /** A disabled user cannot sign in or approve anything; their name stays on their sales. */
  state,
})
export type StaffRecord = z.infer<typeof staffRecord>

/** The people who can sign in. Responses never include a hash. */
export const usersContract = {
  list: reads('admin').output(z.array(userSummary)),
  create: writes('admin')
    .input(newUser.extend({ role }))
    .output(userSummary)
    .errors(refusing('USERNAME_TAKEN', 'ACCOUNT_DISABLED')),
  /**
   * Changes the fields that differ between `seen` and `wanted`. A new password ends the user's sessions. Admins can
   * change only the name on their own account, so that at least one admin always remains.
   */
  change: writes('admin')
    .input(
      z.strictObject({
        operationId: id,
        username: nameId,
        seen: staffRecord,
        wanted: staffRecord,
        password: newPassword.optional(),
      }),
    )
    .output(userSummary)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'OWN_ACCOUNT', 'ACCOUNT_DISABLED')),
  /** Sets another user's PIN, and unlocks it. */
  setPin: writes('admin')
    .input(z.strictObject({ operationId: id, username: nameId, pin }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'OWN_ACCOUNT', 'ACCOUNT_DISABLED')),
}
