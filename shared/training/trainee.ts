import type { Role } from '../users/roles'

/** Every supervisor's PIN in a training. The screen states it. */
export const practicePin = '1234'

/** In a training nobody is more than a cashier, so it has no reports, exports, settings or tasks with the cluster. */
export const asTrainee = <User extends { role: Role }>(user: User): User =>
  user.role === 'customer' ? user : { ...user, role: 'cashier' }
