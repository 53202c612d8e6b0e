import { capability, type Terminal } from '../../terminal/capability'
import { createApprovals } from './approvals'
import { createPins } from './pins'
import { userRoutes } from './routes'
import { createUsers } from './service'

export { createPasswordKeeper } from './password-keeper'
export { hashPassword, hashQuickly, passwordFits, signingKeyOf } from './passwords'
export type { Pins } from './pins'
export type { UserService } from './service'
export { createSignInPauses } from './sign-in-pauses'

export const usersCapability = capability({
  alsoIn: ['training', 'hosted'],
  start: (terminal: Terminal) => ({
    users: createUsers(terminal),
    pins: createPins(terminal),
    approvals: createApprovals(terminal.clock),
  }),
  routes: userRoutes,
})
