import { Refusal } from '#shared/contract/refusals'
import type { Approver } from '#shared/users/approvals-contract'
import type { UserSummary } from '#shared/users/contract'
import { mayCall } from '#shared/users/roles'
import { drawerRulesOf, type ReplicaState, settingOf } from '../../data/replica'
import type { Routes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import type { Approvals } from './approvals'
import type { Pins } from './pins'
import type { UserService } from './service'

type UserRouteDependencies = Uses<'replica'> & { users: UserService; pins: Pins; approvals: Approvals }

export const userRoutes = ({
  users,
  pins,
  approvals,
  replica,
}: UserRouteDependencies): Routes<'users' | 'approvals'> => ({
  users: {
    ...users,
    setPin(by, input) {
      // Users need their password to set their own PIN.
      if (input.username === by.username) throw new Refusal('OWN_ACCOUNT', {})
      return pins.set(by, input)
    },
  },
  approvals: {
    approvers: () => withPins(users.list(), replica.state, 'supervisors'),
    cashiers: () => withPins(users.list(), replica.state, 'cashiers'),
    goOnAlone({ username, name }, input) {
      if (!drawerRulesOf(replica.state).goesOnAlone) throw new Refusal('APPROVAL_NEEDED', {})
      return {
        approval: approvals.grant({ username, name, aloneBecause: input.reason }, input.for, input.about),
      }
    },
    async give(asking, input) {
      const by = await pins.check(asking, input.username, input.pin)
      return { approval: approvals.grant(by, input.for, input.about), name: by.name }
    },
    async setPin(user, { password, ...step }) {
      await users.confirm(user, password)
      await pins.set(user, { ...step, username: user.username })
    },
  },
})

/** The supervisors or cashiers who have a PIN. The demo reveals its PIN until it is changed. */
function withPins(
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
