import { v5 } from 'uuid'
import { windowSeller } from '#shared/audience/seller'
import type { Input } from '#shared/contract/service'
import type { Profile } from '#shared/customers/profile'
import { admit, customerOf, showProfile } from './accounts'
import type { KioskDependencies } from './parts'
import { confirmByMail } from './purchases'
import { slowed } from './slowed'
import type { Visit } from './visit'

/** Lets a customer get into an account and change its email address or password. */
export function createCredentials(parts: KioskDependencies, visit: Visit) {
  const { accounts, customers, users } = parts
  const me = () => customerOf(visit).username

  const open = async (profile: Profile) => ({ profile, ...(await users.admit(profile.username)) })
  const enter = async (login: string, password: string) =>
    admit(parts, visit, await customers.signIn(login, password, open))

  return {
    register: ({ operationId, ...person }: Input<'audience', 'register'>) =>
      visit.inTurn(`register ${operationId}`, () =>
        slowed(parts, visit, { counts: 'all', of: 'register' }, async () => {
          // The username is derived, so that a retry does not create a second customer and a page cannot choose the name.
          const username = v5(operationId, v5.URL)
          await accounts.register({ username }, { username, ...person })
          return enter(username, person.password)
        }),
      ),
    signIn: ({ email, password }: Input<'audience', 'signIn'>) =>
      visit.inTurn(JSON.stringify([email, password]), () =>
        slowed(parts, visit, { counts: 'refused', of: 'sign-in' }, () => enter(email, password)),
      ),

    sendPasswordCode: (request: Input<'audience', 'sendPasswordCode'>) =>
      visit.inTurn(JSON.stringify(['password code', request]), () =>
        slowed(parts, visit, { counts: 'all', of: 'password code' }, () =>
          accounts.sendPasswordCode(request),
        ),
      ),
    resetPassword: (proof: Input<'audience', 'resetPassword'>) =>
      visit.inTurn(JSON.stringify(['reset', proof]), () =>
        slowed(parts, visit, { counts: 'refused', of: 'reset' }, async () =>
          admit(parts, visit, await open(await accounts.resetPassword(proof))),
        ),
      ),

    sendAddressCode: (request: Input<'audience', 'sendAddressCode'>) =>
      visit.inTurn(JSON.stringify(['address code', request]), () => accounts.sendAddressCode(me(), request)),
    confirmAddress: (proof: Input<'audience', 'confirmAddress'>) =>
      visit.inTurn(JSON.stringify(['confirm', proof]), async () => {
        const profile = await accounts.confirmAddress(me(), proof)
        // Earlier reservations could not be emailed until now.
        for (const order of await customers.orders(profile.username))
          if (order.seller === windowSeller && order.status === 'reserved') await confirmByMail(parts, order)
        return showProfile(visit, profile)
      }),

    changePassword: ({ present, password }: Input<'audience', 'changePassword'>) =>
      visit.inTurn(JSON.stringify(['password', present, password]), async () => {
        const { username, token } = customerOf(visit)
        await accounts.changePassword(username, { present, password }, hash => users.outlive(token, hash))
      }),
  }
}
