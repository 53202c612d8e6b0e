import { mayCall } from '#shared/users/roles'
import { useUser } from '../stores/session'
import { loadedLater, Nothing } from '../ui/loaded-later'

const ReadyButton = loadedLater(
  'ReadyButton',
  () => import('../features/cluster/readiness/ready-button'),
  Nothing,
)

/** Offers managers and admins the readiness check before the doors open. */
export function ReadyFooter() {
  if (!mayCall('manager', useUser()?.role)) return null
  return (
    <div className="flex min-h-14 items-center justify-end border-line border-t px-4">
      <ReadyButton />
    </div>
  )
}
