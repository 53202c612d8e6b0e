import { mayCall } from '#shared/users/roles'
import { useSession } from '../../stores/session'

export const useIsManager = (): boolean =>
  useSession(session => session.status === 'signed-in' && mayCall('manager', session.user.role))
