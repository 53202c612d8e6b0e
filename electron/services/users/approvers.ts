import type { Approver } from '#shared/users/approvals-contract'
import type { UserSummary } from '#shared/users/contract'
import { mayCall } from '#shared/users/roles'
import { type ReplicaState, settingOf } from '../../data/replica'

/** The supervisors or cashiers who have a PIN. The demo reveals its PIN until it is changed. */
export function withPins(
  staff: readonly UserSummary[],
  state: ReplicaState,
  who: 'supervisors' | 'cashiers',
): Approver[] {
  const shown = settingOf(state, 'demo')?.users ?? []
  return staff
    .filter(user => user.state === 'active' && state.pins.has(user.username))
    .filter(({ role }) => (who === 'cashiers' ? role === 'cashier' : mayCall('manager', role)))
    .map(({ username, name }) => {
      const pin = shown.find(user => user.username === username)?.pin
      return { username, name, ...(pin && pin.mark === state.pins.get(username) && { demoPin: pin.digits }) }
    })
}
