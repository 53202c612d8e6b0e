import { lazy, Suspense } from 'react'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../stores/session'

const ReadyButton = lazy(async () => ({
  default: (await import('../features/cluster/readiness/ready-button')).ReadyButton,
}))

/** Offers managers and admins the check whether the doors can open. */
export function ReadyFooter() {
  if (!mayCall('manager', useUser()?.role)) return null
  return (
    <div className="flex min-h-14 items-center justify-end border-line border-t px-4">
      <Suspense>
        <ReadyButton />
      </Suspense>
    </div>
  )
}
