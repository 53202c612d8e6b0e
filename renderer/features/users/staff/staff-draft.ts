import { type StaffRecord, staffRecord, type UserSummary } from '#shared/users/contract'
import { pin as pinRule } from '#shared/users/pin'
import { mayCall } from '#shared/users/roles'
import { accountProblems } from '../../../ui/account'
import { pinText } from '../../../ui/text/later'

/** Saving these changes to a user leaves the other fields alone, even if someone else has changed them in the meantime. */
export interface StaffDraft {
  changes: Partial<StaffRecord>
  /** If empty, the current password is kept. */
  password: string
  /** If empty, the current PIN is kept. */
  pin: string
}

export const emptyStaffDraft: StaffDraft = { changes: {}, password: '', pin: '' }

/** The current values of a user's editable fields. */
export const recordOf = ({ name, role, state }: UserSummary): StaffRecord =>
  staffRecord.parse({ name, role, state })

/** Whether a user with this record can have a PIN. */
export const hasPin = ({ role, state }: StaffRecord) => state === 'active' && mayCall('cashier', role)

/** The draft's validation errors, by field. */
export function staffProblems(
  { username }: UserSummary,
  { name }: StaffRecord,
  { password, pin }: StaffDraft,
): Partial<Record<'name' | 'password' | 'pin', string>> {
  const found = accountProblems({ name, username, password })
  return {
    ...(found.name && { name: found.name }),
    ...(password !== '' && found.password && { password: found.password }),
    ...(pin !== '' && !pinRule.safeParse(pin).success && { pin: pinText.wrong }),
  }
}
