import type { Role } from '../users/roles'

/** Every supervisor's PIN in training mode. It is shown on screen. */
export const practicePin = '1234'

/** In training mode no role is higher than cashier, so there are no reports, exports, settings or cluster tasks. */
export const asTrainee = <User extends { role: Role }>(user: User): User =>
  user.role === 'customer' ? user : { ...user, role: 'cashier' }

/** In a backup's test copy no role is higher than manager, so there are reports but no cluster tasks. */
export const asTester = <User extends { role: Role }>(user: User): User =>
  user.role === 'admin' ? { ...user, role: 'manager' } : user
