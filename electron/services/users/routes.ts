import { Refusal } from '#shared/contract/refusals'
import { drawerRulesOf } from '../../data/replica'
import type { Routes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import type { Approvals } from './approvals'
import { withPins } from './approvers'
import type { Pins } from './pins'
import type { UserService } from './service'

type UserRouteDependencies = Uses<'replica'> & { users: UserService; pins: Pins; approvals: Approvals }

export const userRoutes = ({ users, pins, approvals, replica }: UserRouteDependencies): Routes<'users' | 'approvals'> => ({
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
