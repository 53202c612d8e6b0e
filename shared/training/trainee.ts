import type { Role } from '../users/roles'

/** Every supervisor's PIN in training mode. It is shown on screen. */
export const practicePin = '1234'

/** In training mode no role is higher than cashier, so there are no reports, exports, settings or cluster tasks. */
export const asTrainee = <User extends { role: Role }>(user: User): User =>
  user.role === 'customer' ? user : { ...user, role: 'cashier' }
