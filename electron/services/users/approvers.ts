import type { Approver } from '#shared/contract/approvals'
import type { UserSummary } from '#shared/contract/users'
import { mayCall } from '#shared/domain/roles'
import { type ReplicaState, settingOf } from '../../replica'

/** Those of `staff` who can approve: the supervisors who have a PIN. A demonstration tells its PIN until it is changed. */
export function approversAmong(staff: readonly UserSummary[], state: ReplicaState): Approver[] {
  const shown = settingOf(state, 'demo')?.users ?? []
  return staff
    .filter(user => user.state === 'active' && mayCall('manager', user.role) && state.pins.has(user.username))
    .map(({ username, name }) => {
      const pin = shown.find(user => user.username === username)?.pin
      return { username, name, ...(pin && pin.mark === state.pins.get(username) && { demoPin: pin.digits }) }
    })
}
